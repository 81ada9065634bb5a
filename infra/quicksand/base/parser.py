"""The argument parser of all commands, with short error messages that suggest the intended option."""

import argparse
import re
import sys
from collections.abc import Iterable
from typing import Any, ClassVar, NoReturn
lazy from difflib import get_close_matches

from quicksand.base.checkout import located

EXIT_CANNOT_RUN = 2  # the exit status of a usage error, or of a command that cannot run
FORWARDED = "QUICKSAND_FORWARDED"  # set in the container `tools` if the user has typed the command on the host
OPTION = re.compile(r"(?<![\w-])--[a-z][a-z-]*")


class UsageError(SystemExit):
    """Exits the process after invalid arguments."""


class Parser(argparse.ArgumentParser):
    """Reports an error in one sentence, without argparse's usage text."""

    called: ClassVar[str] = ""  # the `quicksand ..` command that ran this module, if any

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.prog = self.called or self.prog
        self.description = self.description and located(self.description)

    def parse_known_args(self, args: Any = None, namespace: Any = None) -> Any:
        """Reject unknown arguments in each subparser, because only that parser can suggest its own options."""
        found, unknown = super().parse_known_args(args, namespace)
        if unknown:
            near = nearest(unknown[0].partition("=")[0], OPTION.findall(self.format_usage()))
            suggestion = f" (did you mean {near}?)" if near and unknown[0].startswith("-") else ""
            self.error(f"unrecognized arguments: {' '.join(unknown)}{suggestion}")
        return found, unknown

    def error(self, message: str) -> NoReturn:
        print(f"{message}: see {self.prog} --help", file=sys.stderr)
        raise UsageError(EXIT_CANNOT_RUN)


def nearest(word: str, known: Iterable[str]) -> str:
    """Return the known word that is closest to `word`, or an empty string if none is similar."""
    return "".join(get_close_matches(word, list(known), n=1))
