"""Each patch in `bugs` plants one saga bug. A model wrote them without a look at the scheduler or the actions."""

import re
from pathlib import Path

import pytest

from outside.checkout import run
from outside.project import quicksand

PATCHES = sorted(Path(__file__).with_name("bugs").glob("*.patch"))
HISTORIES = {"shop": 150, "starter": 400}  # about a minute of CPU time
STRIP = {"shop": "-p1", "starter": "-p4"}
MAX_STEPS = 12  # of the printed test, and of its story
LONGER_STORIES = {"shop-poll-only-once": 14}  # a shorter one needs another action, and shrinking adds none


@pytest.mark.parametrize("patch", PATCHES, ids=lambda patch: patch.stem)
def test_the_bug_is_found_and_shrunk(request, patch):
    name = patch.stem.partition("-")[0]
    project = request.getfixturevalue(name)
    run(project, "git", "apply", STRIP[name], str(patch))
    try:
        said = quicksand(project, "explore", "--seed", "0", "--histories", str(HISTORIES[name]), status=1)
    finally:
        run(project, "git", "apply", "--reverse", STRIP[name], str(patch))
    steps = re.findall(r"^ {8}[A-Z]\w+\(.*\),$", said, re.MULTILINE)
    assert 0 < len(steps) <= MAX_STEPS, said
    assert int(re.findall(r"Shrunk from \d+ steps to (\d+)", said)[0]) <= LONGER_STORIES.get(patch.stem, MAX_STEPS), (
        said
    )
    print(f"{patch.stem}: {len(steps)} scheduled steps.", *re.findall(r"Found in .*", said))
