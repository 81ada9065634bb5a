"""What `up --upgrade` advises after Ctrl-C. The upgrades themselves run in tests/upgrades/major_versions."""

from types import SimpleNamespace

import pytest

from quicksand.ops.upgrade import Upgrades
from quicksand.stack import StackError

STACK = SimpleNamespace(name="aged", runtime="compose", has_data=True, lock_sites=lambda **_: [])


def test_an_interrupted_upgrade_says_to_repeat_it():
    with pytest.raises(StackError, match="repeat the command"), Upgrades(["rabbitmq"]).around_up(STACK, print):
        raise KeyboardInterrupt


def test_a_plain_up_keeps_its_own_advice():
    with pytest.raises(KeyboardInterrupt), Upgrades().around_up(STACK, print):
        raise KeyboardInterrupt
