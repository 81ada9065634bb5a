"""The control room of a project that has no line for it."""

import re

import aiohttp

from outside.project import quicksand
from outside.room import next_state


async def test_a_saga_is_started_by_the_load_script_followed_and_verified(hotel):
    edge = re.search(r"EDGE_URL=['\"]?([\w:/.]+)", quicksand(hotel, "env"))[1]
    async with aiohttp.ClientSession(edge, raise_for_status=True) as http, http.get("/room/stream") as stream:
        booking = (await (await http.post("/room/bookings", json={})).json())["id"]

        def completed(state):
            return [one for one in state["seen"]["flow"]["subjects"] if one["id"] == booking and one["seconds"]]

        state = await next_state(stream, completed)
        assert state["system"]["lanes"]["slot>booking"] == ["slot.held", "slot.refused"]
        assert {"booking", "slot"} <= state["seen"]["services"].keys()
        assert completed(state)[0]["events"][0][0] == "booking.requested"
        story = await (await http.get(f"/room/subjects/{booking}")).json()
        assert story["events"][0]["handled"]["slot"] is not None

        await (await http.post("/room/books")).read()
        checked = (await next_state(stream, lambda state: state["books"]["at"]))["books"]
        assert (checked["broken"], checked["refusal"]) == ({}, "")
        offers = await (await http.get("/room/offers")).json()
        assert offers["rules"].keys() == checked["names"].keys()
        assert offers["rules"]["17"]["short"].endswith("'s checks")

        for path in (
            "extension/project.js",
            "files/docs/how-to/control-room.md",
            "files/services/slot/slot/handlers.py",
        ):
            assert await (await http.get(f"/room/{path}")).read()
