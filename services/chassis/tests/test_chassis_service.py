"""A whole service as a process: it does everything at once, ends in good order, and tells why it cannot start."""

import asyncio
import json
import os
import signal
import socket
import sys
import zlib
from collections import Counter
from collections.abc import AsyncIterator, Callable
from contextlib import ExitStack, asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import aiohttp
import asyncpg
import pytest
import uvloop
from chassis_broker import EVERYTHING, SECRET, SERVICE, Broker
from chassis_kit import PATIENCE_SECONDS, AllSettings, SettingsOf, Sql, eventually
from chassis_shop import CUSTOMER
from pydantic import SecretStr

from chassis.schema.migrations import APPLIED_TABLE
from chassis.schema.tables import PARTITIONS
from chassis.service.service import report_error
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, free_base
from quicksand.stack.probes import parse_waiting

pytestmark = pytest.mark.slow

AT_HEAD = "INSERT INTO applied_migrations (revision, compatible_from) VALUES ('0002', '0002')"
STOPS_SECONDS = 150.0  # a consumer and the relay may each be in a commit, too, and get a minute to end
ENDS_SECONDS = 2.0  # more than a process takes that has nothing left to do


@dataclass
class Maker:
    """One process of the service `maker`."""

    process: asyncio.subprocess.Process
    settings: AllSettings
    http: aiohttp.ClientSession
    tokens: Tokens

    async def make(self, number: int) -> int:
        """Ask for a thing."""
        headers = {**self.tokens.header(CUSTOMER), "Idempotency-Key": str(number)}
        url = f"http://127.0.0.1:{self.settings.http_port}/things"
        async with self.http.post(url, json={"word": "made"}, headers=headers) as answer:
            return answer.status

    async def readiness(self) -> int:
        """What the edge sees; 0 where nobody answers."""
        try:
            async with self.http.get(f"http://127.0.0.1:{self.settings.internal_port}/readyz") as answer:
                return answer.status
        except aiohttp.ClientConnectionError:
            return 0


@pytest.fixture(scope="module")
async def settings_of_maker(
    settings: SettingsOf, broker: Broker, new_database: Callable[[str], str], stack: NativeStack
) -> AsyncIterator[AllSettings]:
    """All it needs: a database at its version, its queues, two ports."""
    name = await asyncio.to_thread(new_database, "maker")
    await asyncio.to_thread(stack.sql, f"{APPLIED_TABLE}; {AT_HEAD}", database=name)
    queues = {f"maker.p{partition:02d}": f"p{partition:02d}.#" for partition in range(PARTITIONS)}
    queues["maker.marker"] = "maker.p99.#"
    for queue, key in queues.items():
        await broker.listener(queue, key, arguments={"x-queue-type": "quorum"})
    await broker.partition("maker.dead")
    base = free_base()
    yield settings(database_name=name, http_port=base, internal_port=base + 1)
    for queue in queues:  # other tests need events that go nowhere
        await broker.channel.queue_delete(queue)


@pytest.fixture
async def made(settings_of_maker: AllSettings) -> AsyncIterator[Sql]:
    """The test's own view of its database."""
    ((host, port),) = settings_of_maker.database.nodes
    name = settings_of_maker.database.name
    connection: Sql = await asyncpg.connect(host=host, port=port, user="postgres", database=name)
    yield connection
    await connection.close()


def environment_of(settings: AllSettings, secrets: Path) -> dict[str, str]:
    """These settings as a process is told them: variables, and files for passwords."""
    given: dict[str, str] = {}
    for name, value in settings.model_dump(exclude={"environment", "fault"}).items():
        fields = (
            {f"{name}_{field}": inner for field, inner in value.items()} if isinstance(value, dict) else {name: value}
        )
        for field, one in fields.items():
            if isinstance(one, SecretStr):
                (secrets / field).write_text(one.get_secret_value())
            else:
                given[f"QS_{field.upper()}"] = str(one)
    return {**given, "QS_SECRETS_DIR": str(secrets)}


async def spawn(
    settings: AllSettings, vhost: str, secrets: Path, log: int = asyncio.subprocess.DEVNULL, **changes: str
) -> asyncio.subprocess.Process:
    """Start the process with these settings."""
    own = {"MAKER_VHOST": vhost, "PATH": os.environ["PATH"]}
    return await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "chassis", "serve", "maker"),
        env={**environment_of(settings, secrets), **own, **changes},
        stdout=log,
        stderr=asyncio.subprocess.PIPE,
    )


@asynccontextmanager
async def serving(
    settings: AllSettings, vhost: str, secrets: Path, tokens: Tokens, **changes: str
) -> AsyncIterator[Maker]:
    """The service, ready, and gone at the end of the block."""
    process = await spawn(settings, vhost, secrets, **changes)
    async with aiohttp.ClientSession() as http:
        maker = Maker(process, settings, http, tokens)
        try:
            await eventually(lambda: _ready(maker))
            yield maker
        finally:
            if process.returncode is None:
                process.terminate()  # so that it gives its partitions away, and the next one need not wait for them
            with suppress(TimeoutError):
                await asyncio.wait_for(process.wait(), PATIENCE_SECONDS)
            if process.returncode is None:
                process.kill()
            await process.communicate()


async def _ready(maker: Maker) -> bool:
    assert maker.process.returncode is None, "it ended instead"
    return await maker.readiness() == 200


async def words(sql: Sql) -> Counter[str]:
    return Counter(row["word"] for row in await sql.fetch("SELECT word FROM notes"))


async def are(sql: Sql, count: int) -> bool:
    return await words(sql) == {"made": count, "ok": count}


async def test_a_command_goes_all_the_way_and_nothing_is_lost_or_repeated_when_the_process_is_stopped_in_between(
    settings_of_maker: AllSettings, broker: Broker, made: Sql, tmp_path: Path, tokens: Tokens
) -> None:
    async with serving(settings_of_maker, broker.name, tmp_path, tokens) as maker:
        assert await maker.make(0) == 201
        await eventually(lambda: are(made, 1))
        assert set(await asyncio.gather(*(maker.make(number) for number in range(1, 61)))) == {201}
        maker.process.send_signal(signal.SIGTERM)
        await eventually(lambda: _unready(maker))
        assert await maker.make(61) == 201  # the edge has not noticed yet
        assert await asyncio.wait_for(maker.process.wait(), 15) == 0
    assert await made.fetchval("SELECT count(*) FROM outbox WHERE published_at IS NULL") == 0
    assert await made.fetchval("SELECT count(*) FROM effects WHERE done_at IS NULL AND leased_until IS NOT NULL") == 0
    async with serving(settings_of_maker, broker.name, tmp_path, tokens):
        await eventually(lambda: are(made, 62))
    assert await made.fetchval("SELECT count(*) FROM parked") == 0


OPTIONAL = ("Effects", "ReplicaReads", "RateLimit", "LoadShedding")


@pytest.mark.parametrize(
    "without",
    [
        *(pytest.param(part, marks=pytest.mark.long) for part in OPTIONAL),
        pytest.param(",".join(OPTIONAL), id="all of them"),
    ],
)
async def test_a_service_works_without_each_optional_part(
    settings_of_maker: AllSettings, broker: Broker, made: Sql, tmp_path: Path, tokens: Tokens, *, without: str
) -> None:
    """Without any, it needs no Redis, no replica and no outside world: there is none at these addresses."""
    await made.execute("DELETE FROM notes")
    await made.execute("DELETE FROM effects")  # of the service that performs none
    gone = {"QS_REDIS_PORT": "9"} if without == ",".join(OPTIONAL) else {}
    key = 1000 + zlib.crc32(without.encode())
    async with serving(settings_of_maker, broker.name, tmp_path, tokens, MAKER_WITHOUT=without, **gone) as maker:
        assert await maker.make(key) == 201
        expected = {"made": 1} if "Effects" in without else {"made": 1, "ok": 1}
        await eventually(lambda: _has(made, expected))


async def _has(sql: Sql, expected: dict[str, int]) -> bool:
    return await words(sql) == expected


async def _unready(maker: Maker) -> bool:
    return await maker.readiness() == 503


async def test_a_process_that_ends_lets_a_commit_wait_for_its_standby(
    settings_of_maker: AllSettings, broker: Broker, made: Sql, tmp_path: Path, tokens: Tokens, stack: NativeStack
) -> None:
    """Cancelled, it would be committed on the primary only, and its retry would be acknowledged without waiting."""
    await made.execute(f'ALTER DATABASE "{settings_of_maker.database.name}" SET synchronous_commit = on')
    before = await made.fetchval("SELECT count(*) FROM things")
    try:
        async with serving(settings_of_maker, broker.name, tmp_path, tokens) as maker:
            await eventually(lambda: _streams(made))
            stack.freeze("postgres-replica")
            asking = asyncio.create_task(maker.make(100))
            await eventually(lambda: _waits_for_the_standby(made))
            maker.process.send_signal(signal.SIGTERM)
            await eventually(lambda: _gone(maker), STOPS_SECONDS)
            with pytest.raises(TimeoutError):
                await asyncio.wait_for(maker.process.wait(), ENDS_SECONDS)
            assert await _waits_for_the_standby(made)
            stack.resume("postgres-replica")
            assert await asyncio.wait_for(maker.process.wait(), PATIENCE_SECONDS) == 0
            await asyncio.gather(asking, return_exceptions=True)
    finally:
        stack.resume("postgres-replica")
        await made.execute(f'ALTER DATABASE "{settings_of_maker.database.name}" SET synchronous_commit = off')
    assert await made.fetchval("SELECT count(*) FROM things") == before + 1


async def _streams(sql: Sql) -> bool:
    return bool(await sql.fetchval("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'"))


async def _waits_for_the_standby(sql: Sql) -> bool:
    waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND datname = current_database()"
    return bool(await sql.fetchval(waiting))


async def _gone(maker: Maker) -> bool:
    """Nobody answers any more: what is left is the end of the process."""
    return await maker.readiness() == 0


async def test_a_taken_port_ends_the_start_with_one_sentence(
    settings_of_maker: AllSettings, broker: Broker, tmp_path: Path
) -> None:
    with socket.create_server(("127.0.0.1", 0)) as other:
        process = await spawn(settings_of_maker, broker.name, tmp_path, QS_HTTP_PORT=str(other.getsockname()[1]))
        _, complaint = await process.communicate()
    (line,) = complaint.decode().splitlines()
    assert process.returncode == 1
    assert line.startswith("cannot listen on 127.0.0.1:")


@asynccontextmanager
async def starting(settings: AllSettings, vhost: str, secrets: Path, **changes: str) -> AsyncIterator[Maker]:
    """The service, ready or not, with its log on `stdout`."""
    process = await spawn(settings, vhost, secrets, log=asyncio.subprocess.PIPE, **changes)
    try:
        async with aiohttp.ClientSession() as http:
            yield Maker(process, settings, http, None)
    finally:
        if process.returncode is None:
            process.kill()
        await process.wait()


async def waits(maker: Maker, dependency: str, reason: str, seconds: int = 0) -> None:
    """Wait until `/readyz` has this reason. The process is alive then, and has no gauges of parts that do not run."""
    internal = f"http://127.0.0.1:{maker.settings.internal_port}"

    async def says_so() -> bool:
        assert maker.process.returncode is None, await maker.process.stderr.read()
        with suppress(aiohttp.ClientConnectionError):
            async with maker.http.get(f"{internal}/readyz") as answer:
                assert answer.status == 503
                text = await answer.text()
            found = parse_waiting(f"the probe has got 503: {text}")
            return json.loads(text)["missing"] == [dependency] and reason in found.reason and found.seconds >= seconds
        return False

    await eventually(says_so)
    async with maker.http.get(f"{internal}/healthz") as alive, maker.http.get(f"{internal}/metrics") as metrics:
        assert alive.status == 200
        lines = (await metrics.text()).splitlines()
    shown = [line for line in lines if line.startswith(("startup_waiting", "relay_pass_age", "broker_connected"))]
    assert shown == [f'startup_waiting{{dependency="{dependency}"}} 1.0']


async def stopped(maker: Maker) -> list[dict]:
    """Its log, after a clean stop."""
    maker.process.terminate()
    log, complaint = await asyncio.wait_for(maker.process.communicate(), PATIENCE_SECONDS)
    assert (maker.process.returncode, complaint) == (0, b"")
    return [json.loads(line) for line in log.splitlines()]


async def test_a_service_waits_for_each_thing_that_is_not_there_yet_and_starts_by_itself(
    settings_of_maker: AllSettings,
    broker: Broker,
    new_database: Callable[[str], str],
    stack: NativeStack,
    tmp_path: Path,
) -> None:
    name, permissions = settings_of_maker.database.name.replace("maker", "late"), f"permissions/{broker.name}/{SERVICE}"
    await broker.channel.queue_delete("maker.p03")
    await broker.call("PUT", permissions, EVERYTHING | {"write": "^$"})
    try:
        async with starting(settings_of_maker, broker.name, tmp_path, QS_DATABASE_NAME=name) as maker:
            password = tmp_path / "broker_password"
            password.write_text("not set yet")
            await waits(maker, "database", f'database "{name}" does not exist', seconds=1)
            await asyncio.to_thread(new_database, "late")
            await waits(maker, "schema", "run python -m chassis migrate maker")
            await asyncio.to_thread(stack.sql, f"{APPLIED_TABLE}; {AT_HEAD}", database=name)
            await waits(maker, "broker", f"rejects user {SERVICE}")
            password.write_text(SECRET)
            await waits(maker, "topology", "may not publish")
            await broker.call("PUT", permissions, EVERYTHING)
            await waits(maker, "topology", "queue 'maker.p03' is missing")
            await broker.listener("maker.p03", "p03.#", arguments={"x-queue-type": "quorum"})
            await eventually(lambda: _ready(maker))
            log = await stopped(maker)
    finally:
        await broker.call("PUT", permissions, EVERYTHING)
    waited = [line["event"].split()[-1] for line in log if line["event"].startswith("waiting for")]
    assert waited == ["database", "schema", "broker", "topology", "topology"]


async def test_a_service_waits_for_a_vhost_that_is_at_its_connection_limit(
    settings_of_maker: AllSettings, broker: Broker, tmp_path: Path
) -> None:
    limit = f"vhost-limits/{broker.name}/max-connections"
    await broker.call("PUT", limit, {"value": 0})
    try:
        async with starting(settings_of_maker, broker.name, tmp_path) as maker:
            await waits(maker, "broker", "connection limit")
            await broker.call("PUT", limit, {"value": -1})
            await eventually(lambda: _ready(maker))
            await stopped(maker)
    finally:
        await broker.call("DELETE", limit)


@pytest.mark.parametrize("silent", [False, True], ids=["between attempts", "in an attempt"])
async def test_a_service_that_waits_for_the_broker_stops_cleanly(
    settings_of_maker: AllSettings, broker: Broker, tmp_path: Path, *, silent: bool
) -> None:
    with socket.socket() as absent:
        absent.bind(("127.0.0.1", 0))
        absent.settimeout(0)
        port = absent.getsockname()[1]
        async with starting(settings_of_maker, broker.name, tmp_path, QS_BROKER_PORT=str(port)) as maker:
            await waits(maker, "broker", f"127.0.0.1:{port} is unavailable")
            with ExitStack() as accepted:
                if silent:
                    absent.listen()
                    accepted.enter_context((await asyncio.get_running_loop().sock_accept(absent))[0])
                log = await stopped(maker)
    assert [line["event"] for line in log if line["level"] != "info"] == ["waiting for the broker"]


async def test_a_schema_that_is_too_new_ends_the_start_with_one_sentence(
    settings_of_maker: AllSettings, broker: Broker, made: Sql, tmp_path: Path
) -> None:
    await made.execute(AT_HEAD.replace("0002", "0003"))
    try:
        process = await spawn(settings_of_maker, broker.name, tmp_path)
        _, complaint = await process.communicate()
    finally:
        await made.execute("DELETE FROM applied_migrations WHERE revision = '0003'")
    (line,) = complaint.decode().splitlines()
    assert process.returncode == 1
    assert line.endswith("start a newer version of the maker service")


@pytest.mark.parametrize(("error", "lines"), [(socket.gaierror(-3, "try again"), 0), (OSError("cut"), 1)])
def test_a_name_that_is_found_too_late_is_no_error(
    error: OSError, lines: int, caplog: pytest.LogCaptureFixture
) -> None:
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        report_error(runner.get_loop(), {"message": "never retrieved", "exception": error})
    assert len(caplog.records) == lines
