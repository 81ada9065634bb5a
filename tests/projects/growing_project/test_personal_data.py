"""A project of `init` follows the page on personal data, and erases a user under load."""

import os
import signal

from growing_project.hotel import Hotel
from outside import examples
from outside.project import made, running
from outside.search import places_with
from quicksand.base.checkout import CHECKOUT
from quicksand.base.waiting import until


def test_a_marked_field_is_erased_as_the_manual_says(tmp_path):
    hotel = Hotel(made(tmp_path / f"{os.environ.get('TEST_STACK', 'tests')}-erasure"))
    for example in examples.of_page(CHECKOUT / "docs" / "how-to" / "personal-data.md"):
        example.follow(hotel.services)
    hotel.edit("booking/service.toml", '["/bookings"', '["/bookings", "/erasures"')
    field, api = "    phone: str | None = None", "booking/booking/api.py"
    for file in ("booking/booking/events.py", "slot/slot/events.py", api):
        hotel.add(file, "    slot: str" if file == api else "    hours: Decimal", field)
    hotel.add(api, '    """What a customer sends."""', field)
    hotel.edit(api, "customer=customer,", "customer=customer, phone=body.phone,")
    hotel.add("slot/slot/models.py", "    status: Mapped[HoldStatus]", "    phone: Mapped[str | None]")
    hotel.edit("slot/slot/handlers.py", "slot=slot.name,", "slot=slot.name, phone=event.phone,")
    hotel.edit("slot/slot/handlers.py", "[Hold.id]", "[]")
    assert "list a column of holds in the erasure's `subjects`" in hotel.run("generate", status=1)
    hotel.edit("slot/slot/handlers.py", "subjects=[]", "subjects=[Hold.id]")
    for service in ("booking", "slot"):
        hotel.run("new-migration", service, "phone")
    hotel.run("generate")
    with running(hotel.root), hotel.under_load(reads_slots=False):
        erase_with_a_kill(hotel)


def test_new_copies_take_part_by_themselves(tmp_path):
    hotel = Hotel(made(tmp_path / f"{os.environ.get('TEST_STACK', 'tests')}-copies"))
    for example in examples.of_page(CHECKOUT / "docs" / "how-to" / "personal-data.md"):
        example.follow(hotel.services)
    hotel.edit("booking/service.toml", '["/bookings"', '["/bookings", "/erasures"')
    for name, source in (("billing", "payment"), ("post", "notification")):
        hotel.run("new-service", name, "--from", source, "--listens-to", "booking.confirmed")
        assert f'erasure_report("{name}")' in (hotel.services / "booking/booking/events.py").read_text()


def erase_with_a_kill(hotel):
    def search(text):
        return places_with(text, hotel.stack, ("bookings", "slots"))

    for number in range(30):
        hotel.request("ann", "POST", "/bookings", {"slot": f"ann-{number}", "phone": "0163 555 01"})
    hotel.request("bob", "POST", "/bookings", {"slot": "bob", "phone": "0163 555 02"})
    path = f"/erasures/{hotel.request('admin', 'POST', '/erasures', {'user': 'ann'})[1]['id']}"
    assert until(lambda: hotel.count("bookings", "bookings WHERE phone = '[erased]'"), 120)
    os.kill(hotel.stack.supervisor.processes()["slot"]["pid"], signal.SIGKILL)
    assert hotel.request("admin", "GET", path)[1]["status"] == "pending"
    assert until(lambda: hotel.request("admin", "GET", path)[1]["status"] == "complete", 120, poll_seconds=1)

    assert search("0163 555 01") == set()
    assert search("0163 555 02") == {"bookings.bookings", "bookings.outbox", "bookings.idempotency", "slots.holds"}
