"""A baseline's temporary databases, vhost and broker user, on the stack's servers.

They do not disturb `verify` or the topology check, which ignore whatever no service declares.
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
    """Create the databases, and a vhost and a user called `name`. Yield each service's environment variables."""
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
    """Return a client of RabbitMQ's management API, as the administrator."""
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
    # Connect as the superuser through the Unix socket, because pg_hba.conf has no line for these databases.
    where = f"host={addresses['PGHOST']}&port={addresses['PGPORT']}"
    return {
        service: {**amqp, "DATABASE_URL": f"postgresql+asyncpg://postgres@/{database(name, service)}?{where}"}
        for service in SERVICES
    }
