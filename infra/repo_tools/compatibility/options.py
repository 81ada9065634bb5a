"""A script that prints each command's options as JSON, by running the command with `--help`.

The script's argument is a JSON object: command name -> module, importable from PYTHONPATH.
"""

import argparse
import json
import runpy
import sys
from typing import NoReturn


class _HelpError(Exception):
    """Raised instead of printing the help, with the parser as its argument."""


def _help(parser: argparse.ArgumentParser, *_: object) -> NoReturn:
    raise _HelpError(parser)


def options(runs: str) -> list[str]:
    """Return the options of `runs`: a module's name, optionally followed by a subcommand."""
    sys.argv = [*runs.split(), "--help"]
    try:
        runpy.run_module(sys.argv[0], run_name="__main__", alter_sys=True)
    except _HelpError as error:
        return sorted(error.args[0]._option_string_actions)  # noqa: SLF001  argparse has no public list of options
    sys.exit(f"{runs} has no --help")


if __name__ == "__main__":
    argparse.ArgumentParser.print_help = _help  # type: ignore[method-assign,assignment]  # in this process only
    print(json.dumps({name: options(runs) for name, runs in json.loads(sys.argv[1]).items()}))
