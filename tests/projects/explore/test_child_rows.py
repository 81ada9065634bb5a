"""docs/how-to/child-rows.md does what it says, in an empty project and without a stack."""

import os
import re
import tempfile

import pytest

from launcher import write
from outside import diffs
from outside.checkout import python, run
from outside.project import made, quicksand
from quicksand.base.checkout import CHECKOUT

pytestmark = pytest.mark.timeout(1800)

PAGE = (CHECKOUT / "docs" / "how-to" / "child-rows.md").read_text()
BLOCK = re.compile(r"^```(\w*)\n(.*?)^```", re.MULTILINE | re.DOTALL)
STORY = """
from quicksand.system import story


async def test_story(system):
    await system.user("ann").post("/papers", {"reviewers": ["ben", "cem", "dan"]})
    print(*story.steps(system.world.journal), sep="\\n")
"""


@pytest.fixture(scope="module")
def journal(tmp_path_factory):
    name = f"{os.environ.get('TEST_STACK', 'tests')}-journal"
    project = made(tmp_path_factory.mktemp("projects") / name, empty=True)
    for language, block in BLOCK.findall(PAGE):
        if language == "diff":
            diffs.apply(project, block)
        elif language == "python":
            path, _, code = block.removeprefix("# ").partition("\n")
            write(project / path, code.encode())
        else:
            run(project, "bash", "-ec", block, variables={"PATH": f"{project}/.venv/bin:{os.environ['PATH']}"})
    return project


def test_its_tests_pass(journal):
    assert "2 passed" in quicksand(journal, "test")


def test_a_story_names_the_child_that_emits_and_keeps_the_children_in_order(journal):
    with tempfile.NamedTemporaryFile("w", prefix="test_", suffix=".py", dir=journal / "tests") as file:
        file.write(STORY)
        file.flush()
        said = quicksand(journal, "test", "-s", file.name)
    for line in (r"emits review.requested #1 from #1\.(\d)", r"reviews #1\.(\d): new", r"review_due #1\.(\d)"):
        assert re.findall(line, said) == ["1", "2", "3"]


@pytest.mark.parametrize("command", ["ruff check", "ruff format --check", "mypy"])
def test_it_passes_its_static_checks(journal, command):
    python(journal, "-m", *command.split())
