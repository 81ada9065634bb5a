"""The control room's buttons: which drills are offered, and the actions on a single component."""

import pytest

from faults.length import length
from quicksand.drill.declared import drills
from quicksand.drill.offers import component_faults
from web_pages.room import STALL, VOIDED, Room

pytestmark = pytest.mark.long

OF_SWARM = [name for name in drills() if name.startswith("machine-")]  # tests/runtimes/swarm has these faults
NATIVE = {name: drill for name, drill in drills().items() if name not in OF_SWARM}  # the campaign runs them all
# Every third has each component, and each action on a service. Either Postgres node may be the frozen standby.
SAMPLE = [name for number, name in enumerate(component_faults()) if number % 3 == 0 or "freeze-postgres" in name]


@pytest.fixture(autouse=True)
async def still(room: Room) -> None:
    await room.without_animation()


async def why_not(room: Room, name: str) -> str:
    """What the page says where this stack cannot have it."""
    offers = await room.page.run("fetch('/room/offers').then((answer) => answer.json())")
    return str(next(offer["cannot"] for offer in offers["drills"] if offer["name"] == name))


@pytest.mark.parametrize("name", OF_SWARM)
async def test_a_drill_for_three_machines_says_so(room: Room, name: str) -> None:
    assert "quicksand swarm up" in await why_not(room, name)


async def test_a_drill_for_one_host_has_an_enabled_button(room: Room) -> None:
    buttons = "[...document.querySelectorAll('#breaking [data-drill]:enabled')].map((one) => one.dataset.drill)"
    assert set(await room.page.run(buttons)) == set(NATIVE)


@pytest.mark.parametrize("name", length(full=[*component_faults()], short=SAMPLE))
async def test_a_part_is_broken_and_nothing_is_lost(room: Room, name: str) -> None:
    assert not await why_not(room, name)
    part, fault = component_faults()[name]
    await room.harm(part, fault.action, one="-one-" in name)
    if fault.lasts:
        await room.has_said("is down|does not respond")
        await room.repair()
    stall = [] if "-one-" in name or part in ("notification", "mailsink", "redis") else [STALL]
    await room.ends_well(*stall, *[VOIDED] * (part == "provider"))
