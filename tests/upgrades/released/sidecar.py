"""A sidecar's schema with events in every state. The number of each event is its place in the expected order."""

import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from chassis_sidecars import count, provisioned, running

from chassis.testing.provisioning import connected
from quicksand.runtimes.native import postgres

VALID, BLOCKED = 1, 2  # the subjects' keys


async def dump(prepare: str) -> str:
    """The schema with its rows, after the SQL `prepare`."""
    with TemporaryDirectory() as folder, provisioned(Path(folder)) as server:
        await server.migrate()
        async with running(server) as sidecar, connected(server.login("web")) as application:
            await count(application, VALID, 1)
            await count(application, BLOCKED, "invalid")
            await count(application, BLOCKED, 5)
            assert await sidecar.published() == [1]
            await count(application, VALID, 2)
            await sidecar.intake.move()  # into the outbox
            await count(application, VALID, 3)
        assert not server.psql(r"\connect site", prepare)
        site = f"{server.address}/site"
        command = [postgres.binaries() / "pg_dump", "--restrict-key=quicksand", "--schema=depot_sidecar", site]
        return subprocess.check_output(command, text=True)  # noqa: ASYNC221  no other task runs
