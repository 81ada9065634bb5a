"""A script: the options of each `quicksand` command in a commands.toml, as JSON. They are imported from PYTHONPATH."""

import argparse
import json
import runpy
import sys
import tomllib
from pathlib import Path
from typing import NoReturn


class _HelpError(Exception):
    """Carries the parser whose help was asked for."""


def _help(parser: argparse.ArgumentParser, *_: object) -> NoReturn:
    raise _HelpError(parser)


def options(runs: str) -> list[str]:
    """Those of a module, or of one of its subcommands."""
    sys.argv = [*runs.split(), "--help"]
    try:
        runpy.run_module(sys.argv[0], run_name="__main__", alter_sys=True)
    except _HelpError as error:
        return sorted(error.args[0]._option_string_actions)  # noqa: SLF001  argparse has no public list of them
    sys.exit(f"{runs} has no --help")


if __name__ == "__main__":
    argparse.ArgumentParser.print_help = _help  # type: ignore[method-assign,assignment]  # in this process only
    groups = tomllib.loads(Path(sys.argv[1]).read_text(encoding="utf-8")).values()
    print(json.dumps({name: options(fields["runs"]) for group in groups for name, fields in group.items()}))
