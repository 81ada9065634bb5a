"""`quicksand bench --disk-delay`: the delay reaches the primary, and does not outlast the run."""

import pytest

from outside.waiting import eventually
from shop.bench import disk

SETTINGS = "SELECT current_setting('commit_delay'), current_setting('commit_siblings')"


async def test_the_delay_is_in_effect_until_the_run_is_interrupted(stack):
    async def settings():
        return stack.sql(SETTINGS)

    async def interrupted_run():
        with disk.delayed(stack, 1):
            await eventually(settings, lambda found: found == "1000|0")
            with disk.delayed(stack, None) as milliseconds:  # as after a kill
                assert milliseconds == 1
            raise InterruptedError

    with pytest.raises(InterruptedError):
        await interrupted_run()
    await eventually(settings, lambda found: found == "0|5")
