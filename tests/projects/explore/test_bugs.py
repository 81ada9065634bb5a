"""Each patch in `bugs` and `delivery/bugs` plants one saga bug. A model wrote them without a look at the search."""

import re
from pathlib import Path

import pytest

from explore.delivery import BUGS, planted
from outside.checkout import run
from outside.project import quicksand

pytestmark = pytest.mark.timeout(1200)

PATCHES = sorted(Path(__file__).with_name("bugs").glob("*.patch"))
SEARCH = ("explore", "--seed", "0", "--further", "150", "--failures", "1", "--workers", "1")  # the suite has two lanes
STRIP = {"shop": "-p1", "starter": "-p4"}
MAX_STEPS = 12  # of the printed test, and of its story


@pytest.mark.parametrize("patch", PATCHES, ids=lambda patch: patch.stem)
def test_the_bug_is_found_and_shrunk(request, patch):
    name = patch.stem.partition("-")[0]
    project = request.getfixturevalue(name)
    run(project, "git", "apply", STRIP[name], str(patch))
    try:
        said = quicksand(project, *SEARCH, status=1)
    finally:
        run(project, "git", "apply", "--reverse", STRIP[name], str(patch))
    steps = re.findall(r"^ {8}[A-Z]\w+\(.*\),$", said, re.MULTILINE)
    assert 0 < len(steps) <= MAX_STEPS, said
    assert shrunk_story(patch.stem, said) <= MAX_STEPS, said


@pytest.mark.parametrize("bug", BUGS)
def test_a_bug_of_the_delivery_is_found(delivery, bug):
    with planted(delivery, bug):
        assert shrunk_story(bug, quicksand(delivery, *SEARCH, status=1))


def shrunk_story(bug, said):
    """Its number of steps."""
    found = re.search(r"Found in .* Shrunk from (\d+) steps to (\d+)", said)
    assert found, said
    print(f"{bug}: {found[0]}")
    assert int(found[2]) <= int(found[1])
    return int(found[2])
