"""Projects from an installed wheel, after the steps of docs/how-to/templates.md and of the subscription tutorial."""

import os
import re
from contextlib import contextmanager
from dataclasses import replace

import pytest

from installed.conftest import user, wheel, with_pip  # noqa: F401  fixtures
from launcher import write
from outside import diffs
from quicksand.base.checkout import CHECKOUT

NAME = f"{os.environ.get('TEST_STACK', 'tests')}-copies"
PAGE = (CHECKOUT / "docs" / "how-to" / "templates.md").read_text()
CORRECTIONS = "\n## Taking corrections\n"
STARTER = PAGE[PAGE.index("\n## Adding both to the starter\n") : PAGE.index("\n## A rental with a deposit\n")]
RENTAL = PAGE[PAGE.index("\n## A rental with a deposit\n") : PAGE.index("\n## Production\n")]
BLOCK = re.compile(r"^```(\w*)\n(.*?)^```", re.MULTILINE | re.DOTALL)
AUTHOR = {f"GIT_{who}_{what}": "test" for who in ("AUTHOR", "COMMITTER") for what in ("NAME", "EMAIL")}


def shell(reader):
    """Types lines of a page, with the reader's `quicksand`."""
    return reader.having("bash", "-ec", PATH=f"{reader.program[0].parent}:{os.environ['PATH']}", **AUTHOR)


def follow(reader, page):
    """Apply the page's diffs, write its files and type its commands. Any other block must be in the last output."""
    printed = ""
    for language, block in BLOCK.findall(page):
        if language == "diff":
            diffs.apply(reader.directory, block)
        elif language == "python":
            path, _, code = block.removeprefix("# ").partition("\n")
            write(reader.directory / path, code.encode())
        elif language == "sh":
            printed = shell(reader).types(block)
        else:
            assert block in printed


@contextmanager
def changed(file, old, new):
    """Inside, the file has the new text in place of the old one."""
    before = file.read_text()
    assert old in before
    file.write_text(before.replace(old, new))
    try:
        yield
    finally:
        file.write_text(before)


def project(installed, name, page, *options):
    """Types `quicksand ..` in a new project, which has followed the page."""
    installed.types("init", name, "--name", f"{NAME}-{name}", *options)
    reader = replace(installed, directory=installed.directory / name)
    follow(reader, page)
    shell(reader).types("git add --all && git commit --message 'Payments and email'")
    return reader


@pytest.fixture(scope="session")
def installed(user, wheel, tmp_path_factory):  # noqa: F811  fixtures
    return with_pip(user, wheel, tmp_path_factory.mktemp("installed"))


@pytest.fixture(scope="session")
def reader(installed):
    """The starter with both copies."""
    return project(installed, "hotel", STARTER)
