"""The demo's scenarios give the same events and final states in process as on a real stack."""

import json
import re
from pathlib import Path

from outside.checkout import python
from outside.project import quicksand, running
from quicksand.base.checkout import CHECKOUT


def compare(project, stack, said, sagas):
    subjects = dict.fromkeys(re.findall(r"^  \w+ ([0-9a-f-]{36})  ", said, re.MULTILINE))
    printed = python(project, str(Path(__file__).with_name("parity.py")), stack, *subjects)
    real, in_process = json.loads(printed.splitlines()[0])
    assert len(real) == sagas
    assert all(all(saga.values()) for saga in real)
    assert in_process == real


def test_the_starter(starter):
    with running(starter):
        compare(starter, starter.name, quicksand(starter, "demo"), sagas=3)


def test_the_shop(stack):
    compare(CHECKOUT, stack.name, python(CHECKOUT, "-m", "quicksand.demo", "--stack", stack.name), sagas=6)
