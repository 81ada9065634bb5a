"""Projects from an installed wheel, after the steps of docs/how-to/templates.md and of the subscription tutorial."""

import asyncio
import json
import os
import re
import subprocess
from contextlib import contextmanager
from dataclasses import replace
from urllib.request import Request, urlopen

import pytest

from installed.conftest import UV, user, wheel, with_pip  # noqa: F401  fixtures
from launcher import write
from outside import diffs
from outside.checkout import run
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import Ports, free_base

NAME = f"{os.environ.get('TEST_STACK', 'tests')}-engines"
PAGE = (CHECKOUT / "docs" / "how-to" / "templates.md").read_text()
RELEASES = {
    "1.3.0": "9fb675e074c1dbfefd34a94d0c2aeb88e9f76fc9",
    "1.4.0": "0273350ec8be67ee9acad88f895d8cc959c4ddba",
    "1.5.0": "9b4beed9c3c98bdbb74075b0a0a75301c83e6487",
}
BLOCK = re.compile(r"^```(\w*)\n(.*?)^```", re.MULTILINE | re.DOTALL)
AUTHOR = {f"GIT_{who}_{what}": "test" for who in ("AUTHOR", "COMMITTER") for what in ("NAME", "EMAIL")}


def section(page, title):
    return page.partition(f"\n## {title}\n")[2].partition("\n## ")[0]


STARTER, RENTAL = section(PAGE, "Adding both to the starter"), section(PAGE, "A rental with a deposit")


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


def release(version, installer, source):
    """Types that release's `quicksand ..`. It is built in the directory `source`."""
    run(CHECKOUT, "sh", "-c", 'git archive "$1" | tar -x -C "$2"', "-", RELEASES[version], str(source))
    subprocess.run([*UV, "build", "--wheel"], cwd=source, check=True)
    python = "/usr/bin/python3"  # the distribution's, which their users had; their locks lack wheels for today's
    return with_pip(installer, next(source.glob("dist/*.whl")), source / "environment", python)


def released_page(version, path):
    return run(CHECKOUT, "git", "show", f"{RELEASES[version]}:docs/{path}")


def lines_of_both_services(reader):
    """All lines that the project has of them, also the empty ones."""
    names = reader.having("git").types("ls-files", "services/billing", "services/mail").split()
    return sum((reader.directory / name).read_text().count("\n") for name in names)


def collected(reader):
    """The files whose tests `quicksand test` runs."""
    return {*re.findall(r"^(\S+)::", reader.types("test", "--collect-only", "-q"), re.MULTILINE)}


def until(look, condition=bool):
    asyncio.run(eventually(lambda: asyncio.to_thread(look), condition, seconds=600, poll_seconds=1))


class Native:
    """A project's native stack."""

    def __init__(self, founder):
        base = free_base()
        self.types = founder.having(*founder.program, RUNTIME="native", BASE_PORT=str(base)).types
        self._ports = Ports(base)

    @classmethod
    @contextmanager
    def running(cls, founder):
        stack = cls(founder)
        try:
            stack.types("up")
            yield stack
        finally:
            stack.types("down", "--volumes")

    def sql(self, database, statement):
        return self.types("admin", "primary", "-d", database, "-Atc", statement).strip()

    def request(self, to, method, path, body=None, **headers):
        url, headers = f"http://127.0.0.1:{self._ports[to]}{path}", {"Content-Type": "application/json", **headers}
        data = None if body is None else json.dumps(body).encode()
        with urlopen(Request(url, data, headers, method=method)) as response:
            return json.load(response)


@pytest.fixture(scope="session")
def installed(user, wheel, tmp_path_factory):  # noqa: F811  fixtures
    return with_pip(user, wheel, tmp_path_factory.mktemp("installed"))


@pytest.fixture(scope="session")
def reader(installed):
    """The starter with both engines."""
    return project(installed, "hotel", STARTER)
