"""A tool that is killed for memory cannot say so. Whoever has started it does."""

import pytest

from quicksand.base import killed
from quicksand.control_room.children import failure


@pytest.mark.parametrize(("events", "limit"), killed.FILES)
def test_the_limit_is_named_only_if_the_kernel_has_killed_for_it(tmp_path, events, limit):
    (tmp_path / "memory").mkdir()
    (tmp_path / limit).write_text(f"{512 << 20}\n")
    for kills in (0, 1):
        (tmp_path / events).write_text(f"oom_kill_disable 0\noom_kill {kills}\n")
        assert ("limit of 512 MiB" in killed.explained("verify", tmp_path)) == bool(kills)


def test_the_control_room_does_not_take_the_last_progress_line_for_the_reason():
    assert "was killed" in str(failure(b"waiting for rest: pending orders: 3\n", killed.STATUS))
