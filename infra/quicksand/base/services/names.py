"""Derives role, user and password names from a service's name, and detects conflicts with the stack's own names."""

from collections import Counter
from collections.abc import Collection

STACK_ROLES = ("verifier", "replicator", "rewinder", "exporter")
STACK_BROKER_USERS = ("topology", "monitor")
# Postgres' own databases, and the keywords of pg_hba.conf.
RESERVED_DATABASES = ("postgres", "template0", "template1", "all", "replication", "sameuser", "samerole", "samegroup")
EDGE_PATHS = ("/docs", "/openapi.json", "/front", "/room")  # reserved in infra/edge/haproxy.cfg


def postgres_roles(services: Collection[str]) -> tuple[str, ...]:
    return (*(f"{service}_{kind}" for service in services for kind in ("app", "owner")), *STACK_ROLES)


def broker_users(services: Collection[str]) -> tuple[str, ...]:
    return (*services, *STACK_BROKER_USERS)


def redis_user(service: str) -> str:
    """Return the name under which a service's Redis password is listed.

    The Redis user itself has the service's name.
    """
    return f"{service}_redis"


def password_files(services: Collection[str], external: Collection[str] = ()) -> list[tuple[str, str]]:
    """Return each password's name, with its file relative to the secrets directory."""
    return [
        *((role, f"postgres/{role}") for role in postgres_roles(services)),
        *((user, f"rabbitmq/{user}") for user in broker_users([*services, *external])),
        ("redis", "redis/default"),
        ("redis_exporter", "redis/exporter"),
        *((redis_user(service), f"redis/{service}") for service in services),
        ("patroni", "patroni/api"),
    ]


def conflict(service: str) -> str:
    """Return why this service name conflicts with the servers' accounts, or an empty string if it does not."""
    if f"{service}_".startswith("pg_"):
        return f"a service called {service} would have the role {service}_app, and Postgres reserves names with pg_"
    users, files = zip(*password_files([service]), strict=True)
    if shared := [name for name, times in Counter(files + users).items() if times > 1]:
        return f"a service called {service} would share the password {shared[0]} with the stack"
    return ""


def is_edge_path(path: str) -> bool:
    """Whether the edge reserves this path for itself."""
    return any(f"{path}/".startswith(f"{own}/") for own in EDGE_PATHS)
