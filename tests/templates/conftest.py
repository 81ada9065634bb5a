"""The starter from an installed wheel, after all steps of docs/how-to/templates.md."""

import os
import re
from dataclasses import replace

import pytest

from installed.conftest import user, wheel, with_pip  # noqa: F401  fixtures
from outside import diffs
from quicksand.base.checkout import CHECKOUT

NAME = f"{os.environ.get('TEST_STACK', 'tests')}-copies"
PAGE = (CHECKOUT / "docs" / "how-to" / "templates.md").read_text()
BLOCK = re.compile(r"^```(\w*)\n(.*?)^```", re.MULTILINE | re.DOTALL)
AUTHOR = {f"GIT_{who}_{what}": "test" for who in ("AUTHOR", "COMMITTER") for what in ("NAME", "EMAIL")}


@pytest.fixture(scope="session")
def reader(user, wheel, tmp_path_factory):  # noqa: F811  fixtures
    """Types `quicksand ..` in that project."""
    installed = with_pip(user, wheel, tmp_path_factory.mktemp("installed"))
    installed.types("init", "hotel", "--name", NAME)
    reader = replace(installed, directory=installed.directory / "hotel")
    shell = reader.having("bash", "-ec", PATH=f"{reader.program[0].parent}:{os.environ['PATH']}", **AUTHOR)
    printed = ""
    for language, block in BLOCK.findall(PAGE):
        if language == "diff":
            diffs.apply(reader.directory, block)
        elif language == "sh":
            printed = shell.types(block)
        else:
            assert block in printed
    shell.types("git add --all && git commit --message 'Payments and email'")
    return reader
