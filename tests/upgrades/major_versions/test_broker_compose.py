"""A project of `init` in containers, with a service of 200 event types, jumps from RabbitMQ 3.12 to today's."""

import asyncio
import subprocess
from collections.abc import Iterator
from pathlib import Path
from uuid import uuid4

import aiohttp
import pytest

from major_versions import brokers
from outside import attempts
from outside.border import ALLOWED, REFUSED, Attempt
from outside.checkout import run
from outside.project import made
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import HOST, free_base
from quicksand.runtimes.compose import ComposeStack

NAME = "ageing-types"
TYPES = [f"subscription.change_{number}.v1" for number in range(200)]
UPGRADE = ("up", "--upgrade", "rabbitmq")
ATTEMPTS = (
    Attempt("slot", "slots", "publish_with_key", f"p99.{TYPES[-1]}", ALLOWED),
    Attempt("slot", "slots", "publish_past_exchanges_to", "booking.p00", REFUSED),
    Attempt("slot", "bookings", "publish_with_key", "p99.booking.requested.v1", REFUSED),
    Attempt("slot", "bookings", "publish_with_key", f"p99.{TYPES[-1]}", REFUSED),
    Attempt("slot", "slots", "publish_as_somebody_else_to", "events", REFUSED),
)


def quicksand(project: Path, *arguments: str, status: int = 0, **variables: str) -> str:
    chosen = {"RUNTIME": "compose", "STACK": NAME, "IMAGE_SET": "today", "PYTHONDONTWRITEBYTECODE": "", **variables}
    said = run(project, ".venv/bin/quicksand", *arguments, status=status, variables=chosen)
    print(arguments, said[-3000:])
    return said


def add_types(file: Path) -> None:
    names = [f"Change{number}" for number in range(len(TYPES))]
    pairs = zip(names, TYPES, strict=True)
    classes = "".join(f'class {name}(Event, type="{type_}"):\n    """An event."""\n\n\n' for name, type_ in pairs)
    text = file.read_text().replace("CONTRACT =", f"{classes}CONTRACT =")
    file.write_text(text.replace("publishes=(", f"publishes=({', '.join(names)}, "))


async def becomes(database: str, query: str, value: str) -> None:
    await eventually(lambda: asyncio.to_thread(ComposeStack(NAME).sql, query, database), value.__eq__, seconds=120)


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    subprocess.run([CHECKOUT / "infra/offline/build", "today"], check=True)
    project = made(tmp_path_factory.mktemp("projects") / NAME)
    add_types(project / "services/slot/slot/events.py")
    assert "it may publish any type in its own vhost, slots" in quicksand(project, "generate")
    try:
        quicksand(project, "up", "--base-port", str(free_base()), IMAGE_RABBITMQ=brokers.image("3.12.13"))
        yield project
    finally:
        quicksand(project, "down", "--volumes")


async def test_a_jump_needs_confirmation_if_a_queue_may_hold_what_the_outbox_has_dropped(project: Path) -> None:
    stack = ComposeStack(NAME)
    stack.stop("slot")
    stack.sql("SELECT nextval(pg_get_serial_sequence('outbox', 'seq'))", "bookings")  # as if event 1 were dropped
    token = quicksand(project, "token", "ann").strip()
    headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": uuid4().hex}
    async with aiohttp.ClientSession(headers=headers, raise_for_status=True) as session:
        answer = await session.post(f"{stack.url('edge')}/bookings", json={"slot": "monday", "timeout_seconds": 3600})
        await answer.read()  # releases the connection
    await becomes("bookings", "SELECT count(published_at) FROM outbox", "1")

    said = quicksand(project, *UPGRADE, status=1)
    assert "any event of booking that still waits for slot" in said
    said = quicksand(project, *UPGRADE, "--confirm", NAME)

    [kept] = (word for word in said.split() if "/mnesia-until-" in word)
    assert stack.find("rabbitmq").execute("ls", kept)
    await becomes("bookings", "SELECT status FROM bookings", "confirmed")
    quicksand(project, "verify", "--wait", "120")


async def test_a_service_with_200_types_publishes_them_but_not_as_another_service(project: Path) -> None:
    stack = ComposeStack(NAME)
    if stack.control("rabbitmq", "version").startswith("3."):  # this test runs alone
        quicksand(project, *UPGRADE, "--confirm", NAME)
    version = stack.control("rabbitmq", "version").strip()
    assert [int(number) for number in version.split(".")] >= [4, 3, 2], "this broker has no limit for patterns"
    password = (project / "infra/compose/secrets/rabbitmq/slot").read_text().strip()

    for attempt in ATTEMPTS:
        assert await attempts.outcome(attempt, HOST, stack.published["rabbitmq"], password) == attempt.expected, attempt
