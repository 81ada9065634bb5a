"""What a released sidecar has stored opens with today's code, and each waiting event is published once, in order."""

from pathlib import Path

import pytest
from chassis_sidecars import count, provisioned, running

from chassis.messaging.publishing.dropping import drop
from chassis.testing.provisioning import connected
from released.sidecar import BLOCKED, VALID

DUMPS = sorted(Path(__file__).parent.glob("*/sidecar.sql"))


@pytest.mark.parametrize("dump", DUMPS, ids=lambda dump: dump.parent.name)
async def test_a_released_sidecar_continues_its_subjects(dump, tmp_path):
    with provisioned(tmp_path) as server:
        assert not server.psql(r"\connect site", "DROP SCHEMA depot_sidecar;", dump.read_text())

        await server.migrate()

        assert await server.lacks() == []
        async with running(server) as sidecar, connected(server.login("web")) as application:
            await count(application, VALID, 4)
            blocked = await count(application, BLOCKED, 6)
            assert await sidecar.published() == [2, 3, 4]
            await drop(sidecar.database, id_=blocked)
            assert await sidecar.published() == [2, 3, 4, 5, 6]
            assert [event.sequence for event in sidecar.events] == [2, 3, 4, 2, 3]
