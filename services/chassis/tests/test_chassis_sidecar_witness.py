"""A sidecar stops on a physical copy of its database that lacks a published event, and on no other."""

from contextlib import asynccontextmanager

import pytest
from chassis_kit import connected, contract_of, eventually
from chassis_sidecars import Server, count, provisioned, run, running

from chassis.messaging.publishing.marker import Marker

MARKER = "maker.marker"


@pytest.fixture(scope="module")
async def server(tmp_path_factory):
    folder = tmp_path_factory.mktemp("witness") / "depot"  # a service's name gives its models their own registry
    folder.mkdir()
    with provisioned(folder) as server:
        await server.migrate()
        yield server


@pytest.fixture
async def marker(broker, settings):
    await broker.listener(MARKER, "maker.p99.#", arguments={"x-queue-type": "quorum"})
    await (marker := Marker(settings().broker, contract_of(broker.name))).write()
    yield marker
    await broker.channel.queue_delete(MARKER)


@asynccontextmanager
async def started(server, marker):
    async with running(server) as sidecar:
        await sidecar.intake.open()
        sidecar.intake.witness.marker = marker
        yield sidecar


async def emit(server, key):
    async with connected(server.login("web")) as application:
        await count(application, key, key)


@asynccontextmanager
async def serving(server, copy):
    options = f"-k {server.login('web').nodes[0][0]} -p 5433 --listen_addresses= --fsync=off"
    run(server, "pg_ctl", "-D", copy, "-l", f"{copy}.log", "-o", options, "start")
    try:
        yield Server(server.address.replace(":5432", ":5433"), server.folder)
    finally:
        run(server, "pg_ctl", "-D", copy, "-m", "immediate", "stop")


async def test_only_a_copy_that_lacks_a_published_event_stops_the_sidecar(server, marker, broker):
    async with started(server, marker) as sidecar:
        await sidecar.intake.witness.keep()
        run(server, "pg_basebackup", "-D", "before", "-c", "fast", "-N")
        await emit(server, 1)
        run(server, "pg_basebackup", "-D", "waiting", "-c", "fast", "-N")
        assert await sidecar.published() == [1]
        await sidecar.intake.witness.save()

    async with serving(server, "waiting") as copy:
        for whole in (server, copy):
            async with started(whole, marker) as sidecar:
                await sidecar.intake.witness.keep()
                await sidecar.intake.open()

    async with serving(server, "before") as copy:
        await emit(copy, 1)  # a new row has the lost one's key
        async with started(copy, marker) as sidecar:
            assert await sidecar.published() == []
            await sidecar.intake.witness.keep()
            with pytest.raises(SystemExit, match="SidecarRestored"):
                await sidecar.intake.open()
        async with connected(copy.login("postgres")) as admin:
            await admin.execute("SELECT depot_sidecar.chassis_resume()")
        async with started(copy, marker) as sidecar:
            await sidecar.intake.witness.keep()
            assert await sidecar.published() == [1]
    await eventually(lambda: broker.holds(MARKER, 1))


async def test_the_witness_does_not_hide_that_the_broker_has_lost_its_data(server, marker, broker):
    async with started(server, marker) as sidecar:
        await sidecar.intake.witness.keep()
        await emit(server, 2)
        await sidecar.published()
        await (await broker.channel.get_queue(MARKER)).purge()

        await sidecar.intake.witness.save()

        assert not await marker.exists()
