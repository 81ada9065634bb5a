"""A stack of its own, whose servers are then used as a customer of a cloud would use them.

The primary is behind PgBouncer, the replica speaks TLS itself, RabbitMQ, its management API and Redis are behind a
proxy that ends TLS and wants a client certificate, and mail needs STARTTLS. Postgres' administrator is no superuser.
Nothing exists under the names that the services and the observer are given.
"""

import asyncio
import secrets
import shutil
from collections.abc import AsyncIterator, Iterator, Mapping
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path

import pytest

from outside.certificates import Authority, Issued
from outside.managed import for_postgres, open_directory, pooler, run, serving
from quicksand.base.checkout import PYTHON
from quicksand.base.ports import HOST
from quicksand.base.services import SERVICES
from quicksand.runtimes.native import NativeStack, free_base
from quicksand.runtimes.native.program import installed
from quicksand.topology.management import Management
from simulator.testing import free_port

VHOSTS = {service.vhost: f"shop/{service.vhost}" for service in SERVICES.values()}
DATABASES = {name: f"shop-{service.database}" for name, service in SERVICES.items()}
OBSERVER = "Shop observer"
HBA = "local all postgres trust\nhost all,replication all samenet scram-sha-256\n"


@dataclass(frozen=True)
class Managed:
    """`settings` are what each service is told, `administrator` the variables of whoever pastes the commands.

    `operator` are the variables of whoever runs `verify` and `doctor`.
    """

    stack: NativeStack
    settings: dict[str, dict[str, str]]
    administrator: dict[str, str]
    operator: dict[str, str]

    def variables(self, service: str) -> dict[str, str]:
        return self.stack.variables(service) | self.settings[service]


def quicksand(variables: Mapping[str, str], *words: str, module: str = "quicksand") -> tuple[int, str]:
    done = run(PYTHON, "-m", module, *words, variables=variables)
    print(done.stdout, done.stderr)
    assert "Traceback" not in done.stderr
    return done.returncode, done.stdout + done.stderr


@pytest.fixture(scope="module")
def own_stack() -> Iterator[NativeStack]:
    stack = NativeStack("managed", base_port=free_base())
    stack.down(volumes=True)
    try:
        stack.up(patroni=False)
        for service in SERVICES:
            stack.lose(service)
        yield stack
    finally:
        stack.down(volumes=True)


@pytest.fixture(scope="module")
def place() -> Iterator[Path]:
    with open_directory() as place:
        yield place


@pytest.fixture(scope="module")
def authority(place: Path) -> Authority:
    return Authority(place)


@pytest.fixture(scope="module")
async def smtp_port(own_stack: NativeStack, authority: Authority) -> AsyncIterator[int]:
    """It takes nothing but EHLO and STARTTLS, and then passes the connection on to the mail server."""
    context = authority.issue().serving()

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        behind, to_behind = await asyncio.open_connection(HOST, own_stack.ports["mailsink-smtp"])
        with suppress(OSError):
            writer.write(await behind.readline())
            await reader.readline()
            writer.write(b"250-managed\r\n250 STARTTLS\r\n")
            if await reader.readline() == b"STARTTLS\r\n":
                writer.write(b"220 go on\r\n")
                await writer.start_tls(context)
                await asyncio.gather(_pipe(reader, to_behind), _pipe(behind, writer))
        writer.close()
        to_behind.close()

    server = await asyncio.start_server(serve, HOST, 0)
    yield server.sockets[0].getsockname()[1]
    server.close()


async def _pipe(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with suppress(OSError):
        while data := await reader.read(65536):
            writer.write(data)
    writer.close()


@pytest.fixture(scope="module")
def managed(own_stack: NativeStack, place: Path, authority: Authority, smtp_port: int) -> Iterator[Managed]:
    stack, client = own_stack, authority.issue()
    administrator = _administrators(stack, place, authority.issue())
    roles = {f"Shop {name} {kind}": stack.secret(f"{name}_{kind}") for name in SERVICES for kind in ("app", "owner")}
    roles[OBSERVER] = stack.secret("verifier")
    with ExitStack() as running:
        pooled = running.enter_context(pooler(place, stack.ports["postgres-primary"], roles, tls=authority.issue()))
        fronts = {server: free_port() for server in ("rabbitmq", "rabbitmq-management", "redis")}
        configuration = _proxy(stack, place, authority, fronts)
        running.enter_context(serving(fronts["redis"], installed("haproxy"), "-db", "-f", configuration))
        common = {
            **_trusting(authority, "DATABASE", "BROKER", "REDIS"),
            "QS_DATABASE_HOSTS": f"{HOST}:{pooled},{HOST}:{stack.ports['postgres-replica']}",
            "QS_BROKER_PORT": str(fronts["rabbitmq"]),
            "QS_BROKER_VHOSTS": ",".join(f"{ours}={theirs}" for ours, theirs in VHOSTS.items()),
            "QS_BROKER_CERTIFICATE_FILE": str(client.certificate),
            "QS_BROKER_KEY_FILE": str(client.key),
            "QS_REDIS_PORT": str(fronts["redis"]),
            "QS_REDIS_CERTIFICATE_FILE": str(client.both),
            "QS_REDIS_TIMEOUT_SECONDS": "1",
        }
        settings = {name: common | _names(name) for name in SERVICES}
        settings["notification"] |= {**_trusting(authority, "SMTP"), "QS_SMTP_PORT": str(smtp_port)}
        observer = {"VERIFIER_ROLE": OBSERVER, "MANAGEMENT_URL": f"https://{HOST}:{fronts['rabbitmq-management']}"}
        operator = {
            "OWN_SERVERS": str(_directory(place, authority, common | observer | {"QS_BROKER_HOST": HOST})),
            "QUICKSAND_STATE": str(stack.layout.root.parent),
            "STACK": stack.name,
        }
        yield Managed(stack, settings, administrator, operator)
        for service in SERVICES:
            stack.lose(service)  # while the mail server's front can still see its connections end


def _directory(place: Path, authority: Authority, common: dict[str, str]) -> Path:
    """As docs/how-to/external-servers.md has it, with the authority's file by its path in a container."""
    directory = place / "shop"
    (directory / "certificates").mkdir(parents=True)
    shutil.copy(authority.file, directory / "certificates" / "ca.pem")
    files = {"servers": common | {"QS_DATABASE_CA_FILE": "/certificates/ca.pem"}}
    for file, variables in (files | {name: _names(name) for name in SERVICES}).items():
        (directory / f"{file}.env").write_text("".join(f"{name}={value}\n" for name, value in variables.items()))
    return directory


def _trusting(authority: Authority, *groups: str) -> dict[str, str]:
    values = {"TLS": "true", "CA_FILE": str(authority.file)}
    return {f"QS_{group}_{name}": value for group in groups for name, value in values.items()}


def _names(service: str) -> dict[str, str]:
    """Such that SQL must quote them."""
    return {
        "QS_DATABASE_NAME": DATABASES[service],
        "QS_DATABASE_USER": f"Shop {service} app",
        "QS_DATABASE_OWNER": f"Shop {service} owner",
        "QS_REDIS_USER": f"shop-{service}",
    }


def _administrators(stack: NativeStack, place: Path, issued: Issued) -> dict[str, str]:
    """Make the servers as they are handed over."""
    password = secrets.token_hex()
    (place / "pg_hba.conf").write_text(HBA)
    stack.sql(f"CREATE ROLE admin LOGIN CREATEROLE CREATEDB PASSWORD '{password}'")
    stack.sql("GRANT CONNECT ON DATABASE postgres TO admin")
    for node in reversed(stack.nodes):
        for name, value in {"hba_file": str(place / "pg_hba.conf"), **for_postgres(issued)}.items():
            stack.control(node, "-c", f"ALTER SYSTEM SET {name} = '{value}'")
        stack.restart(node)
    management = Management(stack.url("rabbitmq-management"), "topology", stack.secret("topology"))
    management.put("users", "admin", body={"password": password, "tags": "administrator"})
    for user in ("order", "monitor"):
        management.delete("users", user)
    stack.control("redis", "FUNCTION", "FLUSH")
    return {
        "SECRETS": str(stack.secrets),
        "POSTGRES_ADMIN": f"postgresql://admin:{password}@{HOST}:{stack.ports['postgres-primary']}/postgres",
        "BROKER_API": management.url,
        "BROKER_ADMIN": f"admin:{password}",
        "REDIS_ADMIN": f"-p {stack.ports['redis']}",
        "REDISCLI_AUTH": stack.secret("redis"),
    }


def _proxy(stack: NativeStack, place: Path, authority: Authority, fronts: dict[str, int]) -> Path:
    tls = f"ssl crt {authority.issue().both} ca-file {authority.file} verify required"
    sections = [
        "global\n maxconn 500\ndefaults\n mode tcp\n timeout connect 5s\n timeout client 1h\n timeout server 1h"
    ]
    for server, port in fronts.items():
        sections.append(f"listen {server}\n bind {HOST}:{port} {tls}\n server one {HOST}:{stack.ports[server]}")
    (place / "haproxy.cfg").write_text("\n".join([*sections, ""]))
    return place / "haproxy.cfg"
