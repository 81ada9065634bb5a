"""What a service that is gone has left in the servers: `make up` warns of it, and one command removes it if told to."""

from collections.abc import Iterator
from types import SimpleNamespace

import pytest

from quicksand.dev.scaffold import retire as retiring
from quicksand.dev.scaffold.retire import retire
from quicksand.runtimes.native import NativeStack, StackError, rabbitmq
from quicksand.topology.files import read_definitions
from quicksand.topology.management import Management

NAME = "shipping"
QUEUE = {"name": f"{NAME}.p00", "vhost": "orders", "durable": True, "auto_delete": False, "arguments": {}}
POLICY = {"pattern": f"^{NAME}", "apply-to": "queues", "priority": 0, "definition": {"max-length": 9}}
LEFT = {
    "users": [{"name": NAME, "password_hash": "", "tags": []}],
    "vhosts": [{"name": "parcels"}],
    "permissions": [
        {"user": NAME, "vhost": vhost, "configure": "^$", "write": write, "read": rf"^{NAME}\..*$"}
        for vhost, write in (("orders", "^$"), ("parcels", "^events$"))
    ],
    "queues": [QUEUE],
    "policies": [{"vhost": "orders", "name": f"{NAME}.partitions", **POLICY}],
}
MESSAGE = {"routing_key": QUEUE["name"], "payload": "", "payload_encoding": "string", "properties": {}}
ROLES = "SELECT count(*) FROM pg_roles WHERE rolname LIKE 'shipping%'"


@pytest.fixture
def broker(stack: NativeStack) -> Iterator[Management]:
    """With what a shipping service has left in the broker, in Postgres and in Redis."""
    broker = Management(stack.url("rabbitmq"), "topology", stack.secret("topology"))
    broker.post("definitions", body=LEFT)
    broker.post("exchanges", "orders", "amq.default", "publish", body=MESSAGE)
    stack.control("redis", "ACL", "SETUSER", NAME, "on")
    for role in ("owner", "app"):
        stack.sql(f"CREATE ROLE {NAME}_{role} LOGIN")
    stack.sql(f"CREATE DATABASE parcels OWNER {NAME}_owner")
    yield broker
    stack.sql("DROP DATABASE IF EXISTS parcels")
    stack.sql(f"DROP ROLE IF EXISTS {NAME}_owner, {NAME}_app")
    for path in (("queues", "orders", f"{NAME}.p00"), ("policies", "orders", f"{NAME}.partitions")):
        if path[-1] in {row["name"] for row in broker.get(path[0], path[1])}:
            broker.delete(*path)


def test_it_is_warned_of_and_removed_only_if_somebody_types_its_name(
    stack: NativeStack, broker: Management, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    [warning] = rabbitmq.apply_topology(stack.layout, stack.plan)
    assert warning.startswith(f"warning: {NAME} is gone, but its queues are still there")

    monkeypatch.setattr("builtins.input", lambda _: "yes")
    with pytest.raises(StackError, match="nothing was removed"):
        retire(stack, NAME, volumes=False)
    assert f"queue {NAME}.p00 in vhost orders: " in capsys.readouterr().out

    monkeypatch.setattr("builtins.input", lambda _: NAME)
    retire(stack, NAME, volumes=False)
    assert rabbitmq.apply_topology(stack.layout, stack.plan) == []
    assert "parcels" not in {row["name"] for row in broker.get("vhosts")}
    assert NAME not in stack.control("redis", "ACL", "USERS").split()
    assert stack.sql(f"{ROLES} AND rolcanlogin") == "0"
    assert stack.sql("SELECT count(*) FROM pg_database WHERE datname = 'parcels'") == "1"

    monkeypatch.setenv("CONFIRM", NAME)
    retire(stack, NAME, volumes=True)
    assert stack.sql(ROLES) == stack.sql("SELECT count(*) FROM pg_database WHERE datname = 'parcels'") == "0"
    with pytest.raises(StackError, match=f"nothing of '{NAME}' is left"):
        retire(stack, NAME, volumes=True)


@pytest.mark.parametrize(
    ("name", "sentence"),
    [
        ("order", "order is declared in services/order"),
        ("x'; --", "cannot be a service's name"),
        ("topology", "nothing"),
    ],
)
def test_what_is_no_service_that_is_gone_is_left_alone(stack: NativeStack, name: str, sentence: str) -> None:
    with pytest.raises(StackError, match=sentence):
        retire(stack, name, volumes=True)


def test_what_a_successor_has_taken_over_stays(stack, broker, monkeypatch):
    monkeypatch.setenv("CONFIRM", NAME)
    monkeypatch.setattr(retiring, "SERVICES", {"delivery": SimpleNamespace(database="parcels")})
    with pytest.raises(StackError, match="delivery uses the database parcels of shipping"):
        retire(stack, NAME, volumes=True)

    declared = read_definitions()
    declared["vhosts"].append({"name": "parcels"})
    monkeypatch.setattr(retiring, "read_definitions", lambda: declared)
    retire(stack, NAME, volumes=False)
    assert NAME not in {row["name"] for row in broker.get("users")}
    assert "parcels" in {row["name"] for row in broker.get("vhosts")}
    broker.delete("vhosts", "parcels")
