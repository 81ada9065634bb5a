"""2,000 histories of each project as it is, or EXPLORE_HISTORIES (at least 100). `-s` prints the measurements."""

import json
import os
from pathlib import Path

import pytest

from outside.checkout import python

pytestmark = pytest.mark.timeout(3600)

HISTORIES = int(os.environ.get("EXPLORE_HISTORIES", "2000"))
MAX_GROWTH_MB = 10  # after the caches of the first 300 histories


def measure(project, *seeds):
    return json.loads(python(project, str(Path(__file__).with_name("measure.py")), *map(str, seeds)).splitlines()[0])


@pytest.fixture(scope="module", params=["starter", "shop"])
def project(request):
    return request.getfixturevalue(request.param)


@pytest.fixture(scope="module")
def measured(project):
    found = measure(project, 0, HISTORIES, 1)
    print({name: value for name, value in found.items() if name != "digests"})
    return found


def test_there_is_no_false_alarm(measured):
    assert measured["violations"] == {}


def test_memory_stays_flat(measured):
    assert measured["megabytes"][-1] - measured["megabytes"][:3][-1] <= MAX_GROWTH_MB


def test_a_tenth_of_the_seeds_replay_identically_in_a_new_process(project, measured):
    """In reverse order, so that no history has the same predecessor. Ids, times and rows are compared, too."""
    again = measure(project, HISTORIES // 10 - 1, -1, -1)["digests"]
    assert again == {str(seed): measured["digests"][str(seed)] for seed in range(HISTORIES // 10)}
