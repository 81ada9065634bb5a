"""What a released sidecar has stored opens with today's code, and each waiting event is published once, in order."""

import asyncio
from pathlib import Path

import pytest
from chassis_sidecars import count, provisioned, running

from chassis.messaging.publishing.dropping import drop
from chassis.testing.provisioning import connected
from released.sidecar import BLOCKED, VALID

DUMPS = sorted(Path(__file__).parent.glob("*/sidecar.sql"))
OF_1_3 = Path(__file__).parent / "8" / "sidecar.sql"


@pytest.mark.parametrize("dump", DUMPS, ids=lambda dump: dump.parent.name)
async def test_a_released_sidecar_continues_its_subjects(dump, tmp_path):
    with provisioned(tmp_path) as server:
        assert not server.psql(r"\connect site", "DROP SCHEMA depot_sidecar;", dump.read_text())

        await server.migrate()

        assert await server.lacks() == []
        assert not server.psql(r"\connect site", "SELECT depot_sidecar.chassis_set_origin(NULL)")  # it is no restore
        async with running(server) as sidecar, connected(server.login("web")) as application:
            await count(application, VALID, 4)
            blocked = await count(application, BLOCKED, 6)
            assert await sidecar.published() == [2, 3, 4]
            await drop(sidecar.database, id_=blocked)
            assert await sidecar.published() == [2, 3, 4, 5, 6]
            assert [event.sequence for event in sidecar.events] == [2, 3, 4, 2, 3]


async def test_a_sidecar_of_1_3_upgrades_while_its_application_commits(tmp_path):
    with provisioned(tmp_path) as server:
        assert not server.psql(r"\connect site", "DROP SCHEMA depot_sidecar;", OF_1_3.read_text())
        async with connected(server.login("web")) as application, connected(server.login("web")) as long_running:
            await application.execute("SET lock_timeout = '1ms'")
            await long_running.execute("BEGIN")
            await count(long_running, VALID, 0)
            migration, number = asyncio.create_task(server.migrate()), 3
            while not migration.done():
                await count(application, VALID, number := number + 1)
                await asyncio.sleep(0.005)
            await migration
            await long_running.execute("COMMIT")

        async with running(server) as sidecar:
            await sidecar.intake.open()
            assert await sidecar.published() == [*range(2, number + 1), 0]
        assert number > 4
