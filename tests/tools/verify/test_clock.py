"""A healthy stack stays usable and green after the host's clock is set back."""

import json
import os
import signal
import time
from contextlib import asynccontextmanager

import jwt
from chassis_kit import connected
from chassis_standby import with_standby

from chassis.testing.databases import settings_at
from outside.waiting import eventually
from quicksand.base import keys
from quicksand.base.tokens import ALGORITHM, AUDIENCE, Signer
from quicksand.clients.database import Databases
from quicksand.runtimes.native.temporary import temporary_postgres
from quicksand.verify import replication

IS_IDLE = "SELECT wait_event = 'WalWriterMain' FROM pg_stat_activity WHERE pid = $1"


def test_a_token_stays_valid(tmp_path, monkeypatch):
    key, earlier = keys.new_key(), time.time() + 3600
    (file := tmp_path / "key.json").write_text(json.dumps(key))
    with monkeypatch.context() as patch:
        patch.setattr(time, "time", lambda: earlier)
        token = Signer(file).of("visitor")
    public = jwt.PyJWK(keys.jwks(key)["keys"][0], ALGORITHM)
    assert jwt.decode(token, public, [ALGORITHM], audience=AUDIENCE)["sub"] == "visitor"


@asynccontextmanager
async def unflushed_commits(primary):
    """A WAL writer whose last flush seems to be in the future writes, but does not flush."""

    async def commit():
        await primary.execute("INSERT INTO numbers SELECT generate_series(1, 30000)")
        return await primary.fetchval("SELECT pg_current_wal_lsn() > pg_current_wal_flush_lsn()")

    writer = await primary.fetchval("SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'")
    await primary.execute("SET synchronous_commit = off")
    await eventually(lambda: primary.fetchval(IS_IDLE, writer), bool)  # so that it holds no lock
    os.kill(writer, signal.SIGSTOP)
    try:
        await eventually(commit, bool)  # until the WAL's buffers overflow
        yield
    finally:
        os.kill(writer, signal.SIGCONT)


async def test_commits_that_the_primary_does_not_flush_are_no_fault_of_the_standby(monkeypatch):
    monkeypatch.setattr(replication, "REPLAY_SECONDS", 1)
    with temporary_postgres() as address:
        async with with_standby(settings_at(address, "postgres")) as nodes:
            await nodes.resume()
            async with connected(nodes.primary) as primary, connected(nodes.standby) as standby:
                await primary.execute("SET synchronous_commit = remote_apply; CREATE TABLE numbers (n int)")
                async with unflushed_commits(primary):
                    result = await replication.check_replica(Databases({"order": primary}, {"order": standby}))
    assert result.ok, result.findings
    assert result.unchecked == {"the database orders, whose last commits the primary has not flushed"}
