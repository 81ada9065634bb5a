"""The single faults and 300 further histories of each project as it is. `-s` prints the benchmark."""

import json
import os
import re
from pathlib import Path

import pytest

from outside.checkout import python
from outside.project import quicksand

pytestmark = pytest.mark.timeout(3600)

FURTHER = os.environ.get("EXPLORE_HISTORIES", "300")
# After the single faults: the planned pairs, and the histories from which others branch off. The pairs grow with a
# project's actions, and the shop, with its disputes and refunds by hand, takes about 83 MB.
MAX_GROWTH_MB = 100


@pytest.mark.parametrize("name", ["starter", "shop", "delivery"])
def test_there_is_no_false_alarm(request, name):
    printed = python(request.getfixturevalue(name), str(Path(__file__).with_name("measure.py")), FURTHER)
    measured = json.loads(printed.splitlines()[0])
    said = measured.pop("report")
    print(name, measured, said, sep="\n")
    assert said.startswith("PASSED")
    assert "WARNING" not in said
    assert measured["end"]["megabytes"] - measured["single faults"]["megabytes"] <= MAX_GROWTH_MB


def test_several_workers_give_the_result_of_one(starter):
    search = ("explore", "--seed", "1", "--further", "60", "--workers")
    one, three = (re.sub(r"\d+ s\b", "", quicksand(starter, *search, workers)) for workers in "13")
    assert one == three
