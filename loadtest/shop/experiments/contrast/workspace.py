"""A baseline's temporary databases, vhost and broker user on the stack's servers.

No part of the stack knows them. `verify` and the topology's check look at the declared ones only.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from secrets import token_urlsafe

from quicksand.runtimes.native import NativeStack
from quicksand.topology.management import Management

SERVICES = ("order", "payment", "notification")
EVERYTHING = {"configure": ".*", "write": ".*", "read": ".*"}


@contextmanager
def prepared(stack: NativeStack, name: str) -> Iterator[dict[str, dict[str, str]]]:
    """The variables of each service. `name` is the vhost's and the user's. An earlier run's remains are removed."""
    remove(stack, name)
    try:
        yield _make(stack, name)
    finally:
        remove(stack, name)


def database(name: str, service: str) -> str:
    return f"{name}_{service}"


def remove(stack: NativeStack, name: str) -> None:
    for service in SERVICES:
        stack.sql(f"DROP DATABASE IF EXISTS {database(name, service)} WITH (FORCE)")
    broker = management(stack)
    for kind in ("vhosts", "users"):
        if any(row["name"] == name for row in broker.get(kind)):
            broker.delete(kind, name)


def management(stack: NativeStack) -> Management:
    """The broker's, as its administrator."""
    return Management(stack.url("rabbitmq"), "topology", stack.secret("topology"))


def _make(stack: NativeStack, name: str) -> dict[str, dict[str, str]]:
    for service in SERVICES:
        stack.sql(f"CREATE DATABASE {database(name, service)}")
    broker, password = management(stack), token_urlsafe()
    broker.put("vhosts", name, body={})
    broker.put("users", name, body={"password": password, "tags": ""})
    broker.put("permissions", name, name, body=EVERYTHING)
    addresses = stack.addresses
    amqp = {"AMQP_URL": f"amqp://{name}:{password}@{addresses['AMQP_ADDRESS']}/{name}"}
    # As the superuser over the socket: pg_hba.conf lets nobody else into a database that it does not know.
    where = f"host={addresses['PGHOST']}&port={addresses['PGPORT']}"
    return {
        service: {**amqp, "DATABASE_URL": f"postgresql+asyncpg://postgres@/{database(name, service)}?{where}"}
        for service in SERVICES
    }
