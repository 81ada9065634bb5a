"""What `doctor` and `verify` find when a sidecar's database has gone back in time, and its subscriber's has not."""

import pytest
from chassis_sidecars import count, provisioned, running

from chassis.testing.provisioning import connected
from quicksand.clients import sidecars
from quicksand.ops.doctor import sidecars as doctor
from quicksand.verify import sidecars as verify

RECEIVE = "CREATE TEMPORARY TABLE inbox AS SELECT id, 'depot' AS source, type, subject FROM depot_sidecar.outbox"
BACKUP = "CREATE TEMPORARY TABLE backup AS TABLE chassis_intake"
GO_BACK = """
    TRUNCATE outbox, chassis_subjects;
    ALTER TABLE chassis_intake DISABLE TRIGGER position_at_commit;
    INSERT INTO chassis_intake OVERRIDING SYSTEM VALUE TABLE backup;
    ALTER TABLE chassis_intake ENABLE ALWAYS TRIGGER position_at_commit;
"""


@pytest.fixture
def server(tmp_path, monkeypatch):
    monkeypatch.setattr(sidecars, "subscriptions", lambda: {"depot": {"item.counted.v1": {"reader"}}})
    monkeypatch.setattr(sidecars, "PAGE", 2)
    for module in (doctor, verify):
        monkeypatch.setattr(module, "SIDECARS", ["depot"])
    with provisioned(tmp_path) as server:
        yield server


async def test_lost_events_and_reused_keys_are_named_until_the_sidecar_is_resumed(server):
    await server.migrate()
    async with (
        running(server) as sidecar,
        connected(server.login("web")) as application,
        connected(server.login("postgres")) as admin,
        connected(server.login("postgres")) as reader,
        connected(server.login("depot_verifier")) as depot,
    ):
        databases = {"depot": depot, "reader": reader}

        async def findings():
            return [finding.what async for finding in doctor.findings(databases)]

        await count(application, 1, 1)
        await admin.execute(f"SET search_path = depot_sidecar; {BACKUP}")
        await admin.execute("SELECT pg_sleep(0.002)")  # a waiting event is recognized by its millisecond
        lost = [await count(application, key, key) for key in (1, 2, 3)]
        await sidecar.published()
        await reader.execute(RECEIVE)
        assert await findings() == []

        await admin.execute(GO_BACK)
        for key in (1, 2, 4):
            await count(application, key, 0)

        for _ in ("waiting", "published"):
            lacks, reused = await findings()
            assert "it lacks 3 events" in lacks
            assert reused.startswith("item 2 may have the key of a lost row")
            [names] = (await verify.check_sidecars(databases)).findings.values()
            assert {name.split()[-1] for name in names} == {*map(str, lost)}
            await sidecar.published()

        await admin.execute("SELECT chassis_resume()")
        assert await findings() == [reused]
        assert (await verify.check_sidecars(databases)).ok
