"""The chassis' migrations reach a service through its migration job, with no file in the service."""

import asyncio
from collections.abc import AsyncIterator

import pytest
from chassis_kit import connected
from sqlalchemy.exc import ProgrammingError

from chassis.data import Database, DatabaseSettings
from chassis.messaging.parked.parking import BEHIND
from chassis.schema import branches, chassis_migrations
from chassis.schema.chassis_migrations import Migration
from chassis.schema.migrations import MigrationPendingError, NotMigratedError, check_migrated, upgrade
from chassis.testing.databases import _recreate, settings_at

TODAY = chassis_migrations.known()
EXPAND = Migration("9001_note", ("ALTER TABLE parked ADD COLUMN note text DEFAULT '100% :plain'",))
CONTRACT = Migration("9002_no_tries", ("ALTER TABLE suspects DROP COLUMN tries",), compatible_from=EXPAND.name)


class Deployment:
    """A database, and code that has the chassis' migrations in `code`."""

    def __init__(self, settings: DatabaseSettings) -> None:
        self.settings = settings
        self.database = Database(settings)
        self.code: list[Migration] = []

    async def migrate(self, *, while_serving: bool = False) -> str | None:
        return await asyncio.to_thread(upgrade, "maker", Database(self.settings), while_serving=while_serving)

    async def start(self) -> None:
        await check_migrated(self.database, "maker")


@pytest.fixture
async def deployment(database_address: str, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Deployment]:
    """Its database has all the service's migrations, from a chassis that had none."""
    deployment = Deployment(settings_at(database_address, "test_own_migrations"))
    monkeypatch.setattr(chassis_migrations, "known", lambda: deployment.code)
    await _recreate(deployment.settings)
    monkeypatch.setattr(branches, "record", lambda *_: None)  # it needs the columns of real migrations
    await deployment.migrate()
    async with connected(deployment.settings) as sql:
        await sql.execute("DROP TABLE chassis_migrations")
    yield deployment
    await deployment.database.close()


async def test_new_code_waits_for_the_job_and_older_code_keeps_working(deployment: Deployment) -> None:
    deployment.code = TODAY
    await deployment.migrate()
    deployment.code = [*TODAY, EXPAND]
    with pytest.raises(MigrationPendingError, match=r"needs chassis/9001_note: run python -m chassis migrate maker"):
        await deployment.start()
    assert list(await asyncio.gather(deployment.migrate(while_serving=True), deployment.migrate())) == [None, None]
    await deployment.start()
    deployment.code = TODAY
    await deployment.migrate()
    await deployment.start()


async def test_a_contraction_waits_for_its_expansion_and_rejects_older_code(deployment: Deployment) -> None:
    deployment.code = [EXPAND, CONTRACT]
    assert await deployment.migrate(while_serving=True) == "chassis/9002_no_tries"
    deployment.code = [EXPAND]
    with pytest.raises(MigrationPendingError):
        await deployment.start()
    await deployment.migrate()
    deployment.code = [EXPAND, CONTRACT]
    assert await deployment.migrate(while_serving=True) is None
    deployment.code = [EXPAND]
    await deployment.start()
    deployment.code = []
    for step in (deployment.start, deployment.migrate):
        with pytest.raises(NotMigratedError, match=r"has migration chassis/9002_no_tries, .* start a newer version"):
            await step()


async def test_a_migration_that_fails_leaves_nothing_of_itself(deployment: Deployment) -> None:
    deployment.code = [Migration(EXPAND.name, (*EXPAND.statements, "DROP TABLE nothing"))]
    with pytest.raises(ProgrammingError):
        await deployment.migrate()
    deployment.code = [EXPAND]
    await deployment.migrate()
    async with connected(deployment.settings) as sql:
        assert await sql.fetch("SELECT note FROM parked") == []


async def test_parked_rows_get_the_state_that_their_reason_names(deployment: Deployment) -> None:
    insert = "INSERT INTO parked (id, source, type, body, reason) VALUES (gen_random_uuid(), 's', 't', '', $1)"
    reasons = ["retrying: KeyError: 1", "failed like others, and is tried again: KeyError: 1", BEHIND, "KeyError: 1"]
    async with connected(deployment.settings) as sql:
        await sql.executemany(insert, [(reason,) for reason in reasons])
        deployment.code = TODAY
        await deployment.migrate()
        rows = await sql.fetch("SELECT state, retry_at IS NOT NULL FROM parked ORDER BY position")
    assert [*map(tuple, rows)] == [("retrying", True), ("retrying", True), ("waiting", False), ("dead", False)]


async def test_a_recovery_that_is_kept_in_idempotency_goes_on(deployment: Deployment) -> None:
    deployment.code = [each for each in TODAY if each.name < "0014"]
    await deployment.migrate()
    async with connected(deployment.settings) as sql:
        await sql.execute("""
            INSERT INTO chassis_recovery DEFAULT VALUES;
            INSERT INTO idempotency (caller, route, key, command_id, request_hash, headers, created_at)
            VALUES ('', 'relay', 'marker', gen_random_uuid(), '',
                    jsonb_build_object('lost_at', now(), 'cursor', gen_random_uuid()), 'infinity')
        """)
        [kept] = await sql.fetch(
            "SELECT (headers ->> 'lost_at')::timestamptz, (headers ->> 'cursor')::uuid FROM idempotency"
        )
        deployment.code = TODAY
        assert await deployment.migrate(while_serving=True) is None
        assert await sql.fetch("SELECT lost_at, cursor FROM chassis_recovery") == [kept]
        assert await sql.fetch("SELECT FROM idempotency") == []


async def test_instances_without_the_state_columns_must_stop_for_the_upgrade(deployment: Deployment) -> None:
    deployment.code = TODAY
    assert await deployment.migrate(while_serving=True) == "chassis/0014_one_state"


async def test_the_dead_letters_of_effects_that_were_superseded_before_are_removed(deployment: Deployment) -> None:
    async with connected(deployment.settings) as sql:
        await sql.execute("""
            INSERT INTO effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, done_at, outcome)
            SELECT id, outcome, id, id, '{}', 0, id, now(), outcome
            FROM (SELECT gen_random_uuid() AS id, unnest(ARRAY['superseded', 'parked']) AS outcome) AS row;
            INSERT INTO parked (id, source, type, subject, body, reason)
            SELECT id, 'effect', kind, subject, '', 'a bug' FROM effects;
            INSERT INTO quarantine SELECT subject FROM effects
        """)
        deployment.code = TODAY
        await deployment.migrate()
        left = await sql.fetch("SELECT type FROM parked FULL JOIN quarantine USING (subject)")
    assert [type_ for [type_] in left] == ["parked"]
