"""The border: what each service's broker user must be allowed and refused, tried over real connections."""

import asyncio
import gc
from collections.abc import Iterator

import pytest

from outside import attempts, border
from outside.attempts import outcome
from outside.border import ALLOWED, REFUSED, Attempt
from quicksand.base.services import SERVICES
from quicksand.runtimes.native import NativeStack
from quicksand.topology.apply import USER
from quicksand.topology.contracts import load
from quicksand.topology.files import Row, read_definitions
from quicksand.topology.management import Management, ManagementError

OPEN = "scratch-border"


def named(attempt: Attempt) -> str:
    return f"{attempt.user} in {attempt.vhost}: {attempt}"


async def outcome_of(attempt: Attempt, stack: NativeStack) -> str:
    return await outcome(attempt, "127.0.0.1", stack.ports["rabbitmq"], stack.secret(attempt.user))


@pytest.mark.parametrize("attempt", border.attempts(load()), ids=named)
async def test_a_user_can_do_what_it_must_and_nothing_else(attempt: Attempt, stack: NativeStack) -> None:
    assert await outcome_of(attempt, stack) == attempt.expected


async def test_a_refused_connection_is_closed_and_not_left_to_the_garbage_collector(stack: NativeStack) -> None:
    attempt = Attempt("payment", "notifications", "connect_to", "notifications", REFUSED)
    gc.disable()
    try:
        for _ in range(3):
            assert await outcome_of(attempt, stack) == REFUSED
            await asyncio.to_thread(gc.collect)  # where there is no event loop: its failure is a warning, so an error
    finally:
        gc.enable()


def test_every_service_is_tried_at_every_vhost_in_every_way() -> None:
    tried = border.attempts(load())
    assert len({(attempt.user, attempt.vhost) for attempt in tried}) == len(SERVICES) ** 2
    assert {attempt.verb for attempt in tried} == set(attempts.VERBS)
    refused = {(a.user, a.vhost, a.verb, a.target) for a in tried if a.expected == REFUSED}
    key = "p99.payment.action_required.v1"
    assert ("order", "payments", "publish_with_key", key) in refused
    assert ("notification", "notifications", "publish_with_key", key) in refused
    assert ("notification", "notifications", "publish_with_key", f"border-check.{key}") in refused
    assert ("payment", "orders", "consume", "notification.p00") in refused
    assert ("payment", "orders", "bind_queue", "notification.p00") in refused
    assert ("payment", "notifications", "connect_to", "notifications") in refused
    assert ("order", "orders", "declare_queue", "order.border-check") in refused


@pytest.fixture(scope="module")
def open_vhost(stack: NativeStack) -> Iterator[Management]:
    """A copy of the orders vhost that lets payment do everything, by a mistake in its permissions."""
    copy: dict[str, list[Row]] = {"vhosts": [{"name": OPEN}]}
    for section, rows in read_definitions().items():
        if section != "vhosts":
            copy[section] = [row | {"vhost": OPEN} for row in rows if row["vhost"] == "orders"]
    management = Management(stack.url("rabbitmq"), USER, stack.secret(USER))
    management.post("definitions", body=copy)
    management.put("permissions", OPEN, "payment", body={"configure": ".*", "write": ".*", "read": ".*"})
    yield management
    management.delete("vhosts", OPEN)


async def test_an_open_border_is_noticed_and_not_harmed_by_looking(stack: NativeStack, open_vhost: Management) -> None:
    before = held(open_vhost)
    for attempt in border.attempts(load()):
        if (attempt.user, attempt.vhost) == ("payment", "orders"):
            found = await outcome_of(Attempt("payment", OPEN, attempt.verb, attempt.target, ALLOWED), stack)
            # The broker itself vouches for the sender's name: that no permission can give away.
            assert (found == REFUSED) == (attempt.verb == "publish_as_somebody_else_to"), str(attempt)
    assert held(open_vhost) == before


def held(management: Management) -> object:
    return management.get("definitions", OPEN)


def test_the_monitor_sees_every_queue_and_takes_nothing_out(stack: NativeStack) -> None:
    monitor = Management(stack.url("rabbitmq"), "monitor", stack.secret("monitor"))
    for vhost in ("orders", "payments", "notifications"):
        assert {"order.p00", "payment.p00", "notification.p00"} & {row["name"] for row in monitor.get("queues", vhost)}
    body = {"count": 1, "ackmode": "ack_requeue_true", "encoding": "auto"}
    with pytest.raises(ManagementError, match=r"ACCESS_REFUSED|rejects"):
        monitor.post("queues", "orders", "payment.dead", "get", body=body)
    with pytest.raises(ManagementError):
        monitor.delete("queues", "orders", "payment.dead", "contents")


@pytest.mark.parametrize(
    ("verb", "target"),
    [
        ("consume", "payment.p00"),
        ("purge", f"payment.{border.NOT_THERE}"),
        ("bind_queue", "payment.p00"),
        ("delete_queue", "payment.dead"),
        ("declare_queue", "payment.p99"),
        ("publish_to", "events"),
        ("publish_to", "dead-letters"),
        ("publish_past_exchanges_to", "payment.p99"),
    ],
)
async def test_the_monitor_changes_nothing_over_amqp(verb: str, target: str, stack: NativeStack) -> None:
    assert await outcome_of(Attempt("monitor", "orders", verb, target, REFUSED), stack) == REFUSED


def test_a_services_password_does_not_open_the_management_api(stack: NativeStack) -> None:
    with pytest.raises(ManagementError):
        Management(stack.url("rabbitmq"), "order", stack.secret("order")).get("queues")
