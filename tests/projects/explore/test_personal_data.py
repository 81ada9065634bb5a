"""Erasure in a project with what the shop lacks: profiles, other types, nested fields and aggregates with own ids."""

import pytest

from outside import examples
from outside.checkout import python
from outside.project import made, quicksand
from quicksand.base.checkout import CHECKOUT

IMPORTS = """from datetime import date
from pydantic import BaseModel
from sqlalchemy.dialects.postgresql import JSONB
from chassis.data import Base
from chassis.personal import personal
"""
PROFILE = """
class Profile(Base):
    __tablename__ = "profiles"
    user: Mapped[str] = mapped_column(primary_key=True)
    name: Mapped[str] = mapped_column(info=personal())
    born: Mapped[date] = mapped_column(info=personal(date(1900, 1, 1)))
    email: Mapped[str | None] = mapped_column(unique=True, info=personal())

"""
VISIT = """
class Visit(Aggregate):
    __tablename__ = "visits"
    customer: Mapped[str]
    guest: Mapped[dict | None] = mapped_column(JSONB, info=personal())

"""
NAMED = "class Named(BaseModel):\n    name: str\n\n"
VISITED = """    visit = Visit(id=uuid7(), partition=0, customer=event.customer, guest=event.guest.model_dump())
    transaction.create(visit)
    emit(transaction, visit, SlotReleased.of(visit, slot="", guest=event.guest))
"""
GUEST = "    guest: Named | None = None\n"
# The file, and the text to insert before another.
INSERTIONS = (
    ("booking/models.py", IMPORTS + PROFILE, "class Booking("),
    ("booking/events.py", IMPORTS + NAMED, "class BookingRequested("),
    ("booking/events.py", GUEST + "    room: Named | None = None\n", "    hours: Decimal"),
    ("booking/api.py", ', guest={"name": f"Mx {customer}"}, room={"name": "Attic"}', "))\n    schedule("),
    ("booking/handlers.py", "from booking.models import Profile\n", "consumer = "),
    ("booking/handlers.py", ', Profile.user], keep=["room.name"', "])\nerasure_routes"),
    ("slot/models.py", IMPORTS + VISIT, "class Hold("),
    ("slot/events.py", IMPORTS + NAMED, "class SlotHeld("),
    ("slot/events.py", GUEST, "\n\nclass BookingRequested("),
    ("slot/events.py", GUEST + "    customer: str\n", "    hours: Decimal"),
    ("slot/handlers.py", "from chassis.data.ids import uuid7\nfrom slot.models import Visit\n", "consumer = "),
    ("slot/handlers.py", "users=[Visit.customer], keep=[Slot.name], ", "subjects=[Hold.id]"),
    ("slot/handlers.py", VISITED, "    slot.holds.add(hold)"),
)
TEST = """
from quicksand.explore import replay

TABLES = {"booking": ["profiles", "outbox"], "slot": ["visits", "outbox"]}

async def stored(system):
    rows = [await system.fetch(name, f"SELECT t::text FROM {t} t") for name, tables in TABLES.items() for t in tables]
    return " ".join(row[0] for some in rows for row in some)

async def test_two_of_three_users(system):
    for user in ("ann", "bob", "cem"):
        profile = "INSERT INTO profiles VALUES ($1::text, 'Mx ' || $1, '1977-03-04', $1 || '@home.example')"
        await system.fetch("booking", profile, user)
        await system.user(user).post("/bookings", {"slot": user})
    for user in ("ann", "bob"):
        await system.user("admin").post("/erasures", {"user": user})
    await replay(system)  # a history goes on until the erasures have ended
    assert not (await system.user("admin").get("/erasures?status=pending"))["erasures"]
    text = await stored(system)
    wanted = {"Mx ann": 0, "Mx bob": 0, "Mx cem": 4, "@home": 1, "1977-03-04": 1, ",1900-01-01": 2, "Attic": 3}
    assert {word: text.count(word) for word in wanted} == wanted
"""


def file_of(project, name):
    return project / "services" / name.partition("/")[0] / name


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    root = made(tmp_path_factory.mktemp("personal") / "clinic")
    for example in examples.of_page(CHECKOUT / "docs" / "how-to" / "personal-data.md"):
        example.follow(root / "services")
    for name, new, before in (*INSERTIONS, ("booking/../service.toml", ', "/erasures"', "]")):
        text = file_of(root, name).read_text()
        assert before in text, before
        file_of(root, name).write_text(text.replace(before, new + before, 1))
    quicksand(root, "generate")
    return root


def test_all_of_a_user_is_erased_and_nothing_else(project):
    for service in ("booking", "slot"):
        quicksand(project, "new-migration", service, "personal data")
    (project / "tests" / "test_erasure.py").write_text(TEST)
    assert "1 passed" in python(project, "-m", "pytest", "tests/test_erasure.py")


@pytest.mark.parametrize(
    ("name", "old", "new", "message"),
    [
        ("booking/models.py", "True, info=personal()", 'True, info=personal("x")', "profiles.email is unique"),
        ("booking/models.py", "date(1900, 1, 1)", "", "profiles.born is personal, and has no value"),
        ("booking/handlers.py", ", Profile.user", "", "profiles.name is personal, but its rows cannot be found"),
        ("slot/handlers.py", "keep=[Slot.name], ", "", "slots.name may be a copy"),
        ("slot/models.py", ", info=personal()", "", "visits.guest may be a copy"),
        ("booking/models.py", "    phone: ", "    tel: ", "no mark covers the personal data that was stored as phone"),
        ("slot/handlers.py", "[Hold.id]", "[]", "the events and effects of holds may have personal data"),
    ],
)
def test_generate_stops_at_what_an_erasure_would_miss(project, name, old, new, message):
    file = file_of(project, name)
    text = file.read_text()
    file.write_text(text.replace(old, new))
    try:
        assert message in quicksand(project, "generate", status=1)
    finally:
        file.write_text(text)
