"""A signal or a failure at every step of a restore in place, on a fake stack. tests/failures/restore has a real one."""

import json
import signal
from contextlib import suppress
from itertools import count

import pytest

from quicksand.ops.backup import restore
from quicksand.ops.backup.signals import HANDLED
from quicksand.stack import Component, StackError

pytestmark = pytest.mark.slow

BACKUP = {"stanza": "shop-1", "label": "label", "ended": 100, "timeline": 1}
SHOWN = {
    "repository": "/backups",
    "running": "shop-1",
    "timeline": 1,
    "stanzas": {"shop-1": {"archived": 200, "error": ""}},
    "backups": [BACKUP],
}
SCRIPTS = {
    "show": f"echo '{json.dumps(SHOWN)}'",
    "lock": "echo locked; read line",
    "recover": """read line; echo '{"backup_ended": 100, "last_commit": "", "dropped": []}'""",
}


class Shop:
    """Calls `trouble` at the step with this number, before that step has any effect."""

    name, runtime = "shop", "native"
    postgres_nodes = ("postgres-1", "postgres-2")

    def __init__(self, at, trouble):
        self.steps, self._at, self._trouble = 0, at, trouble
        self.instances = [Component("order", "stopped", 0, 100.0, ()), Component("redis", "ready", 7, 50.0, ())]
        self.open, self.emptied, self.stopped, self.marked = True, False, set(), set()
        self.advice = ""  # the mark of an unfinished restore

    def step(self):
        self.steps += 1
        if self.steps == self._at:
            self._trouble()

    def archive(self, node, command):
        self.step()
        if command in {"succeed", "retire"}:
            self.marked.add(node)
        elif command == "stay":
            self.marked.discard(node)
        return ["sh", "-c", SCRIPTS.get(command, "")]

    def reopening(self):
        def reopen():
            self.step()
            self.open = True

        self.step()
        return reopen

    def close(self):
        self.open = False  # some services are down, however this ends
        self.step()

    def components(self):
        self.step()
        return self.instances

    def stop_node(self, node):
        self.step()
        self.stopped.add(node)

    def start_node(self, node):
        self.step()
        self.stopped.discard(node)

    def sql(self, statement, _):
        self.step()
        if statement.startswith("ALTER ROLE"):
            self.advice = "".join(statement.split("$advice$")[1:2])
        return self.advice if statement == restore.UNFINISHED else ""

    def migrate(self, service):
        self.step()

    def control(self, server, *_):
        self.step()
        self.emptied |= server == "redis"
        return "[]"


def outcomes(trouble):
    """For each step, the stack after that trouble, and the error message, if any."""
    for at in count(1):
        shop, message = Shop(at, trouble), ""
        try:
            restore.in_place(shop, restore.Target(None), lambda _: None, migrate=True)
        except StackError as error:
            message = str(error)
        if shop.steps < at:
            return
        yield shop, message


@pytest.fixture(autouse=True)
def heard():
    """Also in a background job, which ignores some. A signal that the restore does not handle fails the test."""
    before = {number: signal.signal(number, lambda *_: pytest.fail("not handled")) for number in HANDLED}
    yield
    for number, handler in before.items():
        signal.signal(number, handler)


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT])
def test_after_a_signal_the_services_are_up_and_the_message_is_true(number):
    def ends_the_subprocess_too():
        signal.raise_signal(number)
        raise StackError("its subprocess was ended")

    ends = set()
    for shop, message in outcomes(ends_the_subprocess_too):
        assert (shop.open, shop.stopped, shop.advice) == (True, set(), "")
        if message:
            assert message.startswith(f"interrupted; {restore.UNCHANGED}")
            assert (shop.marked, shop.emptied) == (set(), False)
        else:
            assert (shop.marked, shop.emptied) == ({*shop.postgres_nodes}, True)
        ends.add(bool(message))
    assert ends == {True, False}


def test_after_a_failure_the_services_are_up_or_the_message_says_what_to_do():
    def fails():
        raise StackError("broken")

    for shop, message in outcomes(fails):
        assert shop.open or message.endswith(("--to latest --migrate --in-place", "quicksand up"))
        assert not (shop.marked and restore.UNCHANGED in message)
        assert shop.open or "are up" not in message


def test_a_kill_leaves_the_mark_from_the_first_change_until_the_queues_are_empty():
    def kill():
        raise SystemExit

    for at in count(1):
        shop = Shop(at, kill)
        with suppress(SystemExit):
            restore.in_place(shop, restore.Target(None), lambda _: None)
            return
        assert shop.advice or shop.emptied or not shop.marked


def test_a_repetition_that_is_cancelled_starts_no_service():
    shop = Shop(0, None)
    shop.advice = "run this"
    with pytest.raises(StackError, match=r"^interrupted; .* an earlier restore is unfinished: run this$"):
        restore.in_place(shop, restore.Target(None), lambda _: signal.raise_signal(signal.SIGINT))
    assert (shop.open, shop.advice) == (False, "run this")


def test_a_repetition_that_fails_leaves_no_node_marked_by_the_abandoned_restore():
    def close():
        raise StackError("broken")

    shop = Shop(0, None)
    shop.marked, shop.close = {*shop.postgres_nodes}, close
    with pytest.raises(StackError, match="the services are up again"):
        restore.in_place(shop, restore.Target(None), lambda _: None)
    assert shop.marked == set()


STARTED = {
    "runs": Component("order", "ready", 8, 200.0, ()),
    "was stopped again": Component("order", "stopped", 0, 200.0, ()),
    "a task of Swarm": Component("order-2@node-1", "ready", 8, 200.0, ()),
    "a pod": Component("order-3", "starting", 0, 200.0, (), node="node-1"),
}


def restore_with_a_start_at(step, instance):
    shop = Shop(0, None)

    def report(line):
        if line.startswith(step):
            shop.instances, shop.open = [instance], True

    with pytest.raises(StackError, match=f"something has started {instance.name} during the restore") as error:
        restore.in_place(shop, restore.Target(None), report)
    return shop, str(error.value)


@pytest.mark.parametrize("instance", STARTED.values(), ids=STARTED)
def test_no_data_is_replaced_after_a_service_was_started(instance):
    shop, message = restore_with_a_start_at("recovering", instance)
    assert (shop.marked, shop.emptied, shop.open) == (set(), False, True)
    assert restore.UNCHANGED in message


def test_a_service_that_starts_during_the_replacement_is_stopped_and_reported():
    shop, message = restore_with_a_start_at("stopping postgres", STARTED["runs"])
    assert not shop.open
    assert "may be lost" in message
    assert message.endswith(f"{restore.RESUME}: quicksand restore --stack shop --to latest --in-place")
