"""Every drill that the control room offers, and everything that it can do to a single part, once."""

import pytest

from front.room import Room
from quicksand.drill.declared import drills
from quicksand.drill.offers import harms

pytestmark = pytest.mark.long

OF_SWARM = [name for name in drills() if name.startswith("machine-")]  # tests/swarm has these faults


@pytest.fixture(autouse=True)
async def still(room: Room) -> None:
    """Without a graphics card, moving dots take a third of a core from the stack."""
    await room.page.tell("Emulation.setEmulatedMedia", features=[{"name": "prefers-reduced-motion", "value": "reduce"}])


async def why_not(room: Room, name: str) -> str:
    """What the page says where this stack cannot have it."""
    offers = await room.page.run("fetch('/room/offers').then((answer) => answer.json())")
    return str(next(offer["cannot"] for offer in offers["drills"] if offer["name"] == name))


@pytest.mark.parametrize("name", OF_SWARM)
async def test_a_drill_for_three_machines_says_so(room: Room, name: str) -> None:
    assert "quicksand swarm up" in await why_not(room, name)


@pytest.mark.parametrize("name", [name for name in drills() if name not in OF_SWARM])
async def test_a_drill_shows_its_symptom_and_ends_well(room: Room, name: str) -> None:
    assert not await why_not(room, name)
    await room.play(name)
    await room.step("Symptom: ")
    await room.repair()
    await room.ends_well()


@pytest.mark.parametrize("name", harms())
async def test_a_part_is_broken_and_nothing_is_lost(room: Room, name: str) -> None:
    assert not await why_not(room, name)
    part, fault = harms()[name]
    await room.harm(part, fault.action, one="-one-" in name)
    if fault.lasts:
        await room.has_said("is down|hangs")
        await room.repair()
    await room.ends_well()
