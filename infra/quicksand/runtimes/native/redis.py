"""Runs and configures Redis, with one ACL user for each service."""

import os
import shutil

from quicksand.base.checkout import INFRA
from quicksand.base.ports import HOST
from quicksand.base.services import SERVICES
from quicksand.base.services.names import redis_user
from quicksand.runtimes.native import jobs, passwords
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program, installed
from quicksand.stack import Client, StackError, probes

# The services' ACL allows reading and writing values, calling the loaded functions, and setting up a connection. It
# forbids scripts, administration, and listing keys.
SERVICE_ACL = (INFRA / "redis" / "rights").read_text().strip()

FUNCTIONS = INFRA / "redis" / "functions.rdb"
EXPORTER_ACL = "-@all +ping +info +config|get +slowlog +latency"


def program(layout: Layout, plan: Plan) -> Program:
    port = plan.ports["redis"]
    return Program(
        name="redis",
        command=(installed("redis-server"), str(layout.config / "redis" / "redis.conf")),
        waits_for="responds to PING",
        ready=lambda: _is_ready(layout, port),
        ports={"redis": port},
        # users.conf is not listed, because `admit_users` applies it without a restart.
        files=(layout.config / "redis" / "redis.conf", layout.data("redis") / FUNCTIONS.name),
    )


def configure(layout: Layout, plan: Plan) -> None:
    """Write the configuration to a file, because a password on the command line would be visible to all users.

    The shared redis.conf is copied in instead of included, because Redis splits an `include` path at spaces and expands
    `[`. For the same reason, users.conf is included by a relative path.
    """
    layout.configure(
        "redis/redis.conf",
        f"""{(INFRA / "redis" / "redis.conf").read_text()}
bind {HOST}
port {plan.ports["redis"]}
dir "{layout.data("redis")}"
requirepass {passwords.password(layout, "redis")}
include {os.path.relpath(layout.config / "redis" / "users.conf", layout.data("redis"))}
""",
    )
    layout.configure("redis/users.conf", "".join(f"user {user}\n" for user in users(layout)))
    shutil.copyfile(FUNCTIONS, layout.data("redis") / FUNCTIONS.name)


def users(layout: Layout) -> list[str]:
    """Return the ACL rules of the exporter and of each service. A service may use only keys with its own prefix."""
    secrets = {service: passwords.password(layout, redis_user(service)) for service in SERVICES}
    exporter = f"exporter on >{passwords.password(layout, 'redis_exporter')} {EXPORTER_ACL}"
    return [*(f"{name} on >{secret} ~{name}:* -@all {SERVICE_ACL}" for name, secret in secrets.items()), exporter]


def admit_users(layout: Layout, plan: Plan) -> None:
    """Create or update the ACL users in the running Redis. Connections stay open. Raises `StackError` on rejection."""
    replies = control(layout, plan, stdin="".join(f"ACL SETUSER {user}\n" for user in users(layout)))
    if errors := set(replies.split("\n")) - {"OK", ""}:
        raise StackError(f"redis rejects a user: {' '.join(errors)}")


def client(layout: Layout, plan: Plan, *args: str) -> Client:
    """Return redis-cli as the unrestricted default user. The password stays off the command line."""
    command = [installed("redis-cli"), "-e", "-p", str(plan.ports["redis"]), *args]
    return Client(command, {"REDISCLI_AUTH": passwords.password(layout, "redis")})


def control(layout: Layout, plan: Plan, *args: str, stdin: str = "") -> str:
    """Run redis-cli, and return its output."""
    cli = client(layout, plan, *args)
    return jobs.run(layout, "redis-cli", cli.command, env=cli.environment, stdin=stdin)


def _is_ready(layout: Layout, port: int) -> bool:
    return probes.replies(port, f"AUTH {passwords.password(layout, 'redis')}\r\nPING\r\n".encode(), b"+OK\r\n+PONG")
