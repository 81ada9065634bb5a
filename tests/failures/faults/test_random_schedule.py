"""Random faults, one or two at a time, while customers order the same few products and ask again for two minutes.

One run of two minutes, or three of ten minutes with FAULTS_LENGTH=full.
"""

import time
from pathlib import Path

import pytest

from faults import capacity
from faults.clustered import clustered
from faults.length import length
from outside.books import open_books
from quicksand.drill.chaos import Outcome, no_request_fails, outcomes
from quicksand.load.target import Target
from shop.faults.recovery import OrderRecovery

RECOVERED_SECONDS = 30.0
LEADER_RECOVERED_SECONDS = 35.0  # 20 of which the lost leader's key lasts
REPLICAS = 2
MINUTES = length(10.0, 2.0)
RUNS = length(3, 1)
# call < lease < charge give-up < order expiry, the heartbeat short; an order waits for a lost leader.
COMMON = {"QS_BROKER_HEARTBEAT_SECONDS": "4"}
EFFECTS = {"QS_EFFECT_TIMEOUT_SECONDS": "0.5", "QS_EFFECT_LEASE_SECONDS": "2"}
SETTINGS = {
    "order": {**COMMON, "QS_ORDER_TTL_SECONDS": "60"},
    "payment": {**COMMON, **EFFECTS, "QS_CHARGE_GIVE_UP_SECONDS": "20"},
    "notification": {**COMMON, **EFFECTS},
}
HOT_SKUS = ("ticket-0", "ticket-1", "ticket-2")


@pytest.mark.long
@pytest.mark.timed
@pytest.mark.phase("no_stack")
@pytest.mark.parametrize("number", range(RUNS))
async def test_the_shop_recovers_from_every_random_fault_and_keeps_every_promise(
    number: int, faults_seed: str, tmp_path: Path
) -> None:
    seed = f"{faults_seed}/{number}"
    async with clustered(
        f"-random-{number}", tmp_path / "told.jsonl", seed, settings=SETTINGS, replicas=REPLICAS, skus=HOT_SKUS
    ) as system:
        async with open_books(system.stack) as books:
            system.per_second = await capacity.per_second(system.shop, books)
        recovery = OrderRecovery(system.told, Target.of(system.stack))
        seen = []
        async with recovery.watching(), system.under_load():
            await recovery.since(time.time())
            over = time.time() + 60 * MINUTES
            async for outcome in outcomes(system.stack, recovery, seed):
                print(outcome, flush=True)
                seen.append(outcome)
                if time.time() > over:
                    break
            afterwards = await no_request_fails(system.told, seen[-1].undone)
        await system.verified()
    print(f"seed {seed}: slowest {max(outcome.slowest for outcome in seen):.1f} s")
    late = [str(outcome) for outcome in seen if recovery_seconds(outcome) > bound(outcome)]
    assert not late, "\n".join(late)
    assert afterwards.ok, f"{afterwards.name}: {afterwards.found}"


def recovery_seconds(outcome: Outcome) -> float:
    """Without the time that a killed process needs to start, which depends only on the host's CPU."""
    return max(outcome.after_begin or 0, outcome.after_end - outcome.restart_seconds)


def bound(outcome: Outcome) -> float:
    """How many seconds the shop may take, where every time is shortened as in these tests."""
    return LEADER_RECOVERED_SECONDS if any(strike.hits_primary for strike in outcome.strikes) else RECOVERED_SECONDS
