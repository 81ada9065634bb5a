"""`quicksand retire-service`: lists what a removed service has left on the servers, and deletes it on confirmation."""

import os
from collections.abc import Callable, Iterator
from functools import partial

from quicksand.base.errors import StackError
from quicksand.base.services import DECLARED, SERVICES
from quicksand.base.waiting import until
from quicksand.dev.scaffold.answers import NAME
from quicksand.stack import Stack
from quicksand.topology import leftovers
from quicksand.topology.files import read_definitions, vhosts_of
from quicksand.topology.management import Management, ManagementError

ROLES = "SELECT rolname FROM pg_roles WHERE rolname IN ('{0}_owner', '{0}_app') AND (rolcanlogin OR {1}) ORDER BY 1"
DATABASES = """
    SELECT datname || ' ' || pg_size_pretty(pg_database_size(datname)) FROM pg_database
    WHERE pg_get_userbyid(datdba) = '{0}_owner'
"""
# The broker updates its consumer counts only every 5 s, so a stopped process may still be counted.
STATISTICS_SECONDS = 15.0
Leftover = tuple[str, Callable[[], object]]  # a description, and the function that removes it


def retire(stack: Stack, service: str, *, volumes: bool) -> None:
    """List a service's leftovers, and remove them on confirmation. The database is dropped only with `volumes`.

    Raises `StackError` if the service is still declared or running, has left nothing, or the user does not confirm.
    """
    if not NAME.fullmatch(service):
        raise StackError(f"'{service}' cannot be a service's name: write small letters and digits, as in shipping")
    if service in DECLARED:
        raise StackError(f"{service} is declared in services/{service}: remove it first (quicksand remove-service)")
    broker = Management(stack.url("rabbitmq"), "topology", stack.secret("topology"))
    try:
        found = [*_in_servers(stack, service, volumes=volumes), *_in_broker(broker, service)]
        if not found:
            raise StackError(f"nothing of '{service}' is left in '{stack.name}'")
        print(f"'{stack.name}' still has of {service}:", *(f"  {label}" for label, _ in found), sep="\n", flush=True)
        _confirm(service)
        for _, remove in found:
            remove()
    except ManagementError as error:
        raise StackError(f"the broker of '{stack.name}' cannot be queried: {error}") from None
    print(f"all of that is removed from '{stack.name}'" + ("" if volumes else "; a database stays until --volumes"))


def _in_broker(broker: Management, service: str) -> Iterator[Leftover]:
    """Yield the leftovers in RabbitMQ. The RabbitMQ user comes last, because a rerun finds the rest by that user."""
    declared, live = read_definitions(), broker.get("definitions")
    if service not in leftovers.removed_services(declared, live):
        return
    if not until(lambda: not _consumers(broker, service), STATISTICS_SECONDS):
        raise StackError(f"{service} still runs: quicksand up stops what is no longer declared")
    for queue in broker.get("queues"):
        vhost, name = queue["vhost"], queue["name"]
        if leftovers.owner(queue) == service:
            waiting = queue.get("messages", 0)
            yield (
                f"queue {name} in vhost {vhost}: {waiting} messages wait",
                partial(broker.delete, "queues", vhost, name),
            )
    for policy in live["policies"]:
        vhost, name = policy["vhost"], policy["name"]
        if leftovers.owner(policy) == service:
            yield f"policy {name} in vhost {vhost}", partial(broker.delete, "policies", vhost, name)
    for grant in live["permissions"]:
        has_published = grant["user"] == service and grant["write"] != "^$"
        # Keep a vhost that another service now declares.
        if has_published and grant["vhost"] not in vhosts_of(declared):
            yield f"vhost {grant['vhost']}", partial(broker.delete, "vhosts", grant["vhost"])
    yield f"user {service} of RabbitMQ", partial(broker.delete, "users", service)


def _consumers(broker: Management, service: str) -> int:
    return sum(queue.get("consumers", 0) for queue in broker.get("queues") if leftovers.owner(queue) == service)


def _in_servers(stack: Stack, service: str, *, volumes: bool) -> Iterator[Leftover]:
    """Yield the leftovers in Redis and Postgres. Without `volumes`, Postgres roles only lose their login."""
    if service in stack.control("redis", "ACL", "USERS").split():
        yield f"user {service} of Redis", partial(stack.control, "redis", "ACL", "DELUSER", service)
    for line in stack.sql(DATABASES.format(service)).splitlines() if volumes else []:
        name, _, size = line.partition(" ")
        if users := [other for other, declared in SERVICES.items() if declared.database == name]:
            raise StackError(f"{users[0]} uses the database {name} of {service}: leave out --volumes")
        yield f"database {name}: {size}", partial(stack.sql, f'DROP DATABASE "{name}" WITH (FORCE)')
    for role in stack.sql(ROLES.format(service, volumes)).splitlines():
        yield (
            f"role {role} of Postgres",
            partial(stack.sql, f"DROP ROLE {role}" if volumes else f"ALTER ROLE {role} NOLOGIN"),
        )


def _confirm(service: str) -> None:
    """Raise `StackError` unless the user types the service's name, or has set CONFIRM to it."""
    if os.environ.get("CONFIRM") == service:
        return
    try:
        answer = input(f"To remove all of that, type {service}: ")
    except EOFError:
        answer = ""
    if answer.strip() != service:
        raise StackError(f"nothing was removed: it takes the name, {service}, typed or in CONFIRM")
