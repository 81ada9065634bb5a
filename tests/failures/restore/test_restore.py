"""Backups, restores, and what goes wrong with them."""

import asyncio
import re
import shutil
import signal
import time
from pathlib import Path

import pytest

from chassis.personal import ERASED
from oncall.typed import run
from outside.waiting import eventually
from quicksand.base.services import HOSTED
from quicksand.clients.prometheus import Prometheus
from quicksand.ops.backup.catalog import survey
from quicksand.runtimes.native import NativeStack, StackError, postgres
from restore.bucket import lines
from restore.signalled import restoring
from restore.story import NOW, Scene, deleted_and_restored, failing_migrations, restored_beside

PATIENCE_SECONDS = 180
UNARCHIVED = "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'"


async def order(scene: Scene) -> None:
    """One more, which shows that the services are up."""
    shop = scene.shop
    await shop.opened()
    placed = await shop.placed("customer", {await shop.stock_up(1): 1})
    assert (await shop.ended("customer", placed))["status"] == "confirmed"


async def mistake(scene: Scene) -> tuple[str, set]:
    """A moment after a backup, and the orders at that moment. One more is placed after it."""
    await scene.typed("quicksand backup")
    ended = survey(scene.stack).backups[-1].ended
    await eventually(lambda: scene.sql(f"SELECT now() > '{ended}'"), "t".__eq__)
    orders, moment = await scene.orders(), await scene.sql(NOW)
    await order(scene)
    return moment, orders


async def test_a_backup_is_taken_by_itself_and_prometheus_knows_its_age(scene: Scene) -> None:
    prometheus = Prometheus(scene.stack.url("prometheus"))

    found = await eventually(
        lambda: asyncio.to_thread(survey, scene.stack), lambda found: bool(found.backups), seconds=PATIENCE_SECONDS
    )

    async def ended() -> list[float]:
        ages = await asyncio.to_thread(prometheus.at, "timestamp(backup_age_seconds) - backup_age_seconds", time.time())
        return [series.values[0] for series in ages]

    await eventually(ended, lambda times: times == pytest.approx([found.backups[0].ended.timestamp()], abs=5))


async def test_a_copy_of_an_earlier_moment_comes_up_beside(scene: Scene) -> None:
    await restored_beside(scene)


async def test_deleted_orders_are_restored_and_those_since_are_paid_back(scene: Scene) -> None:
    await deleted_and_restored(scene)


async def test_a_restore_that_fails_opens_the_shop_as_it_was(scene: Scene, restore_stack: NativeStack) -> None:
    await scene.typed("quicksand backup")
    orders, newest = await scene.orders(), survey(scene.stack).backups[-1].row
    place = restore_stack.layout.backups / "backup" / str(newest["stanza"]) / str(newest["label"])
    (place / "bundle").rename(place / "mislaid")

    done = await scene.typed(f"quicksand restore --to latest --in-place --confirm {scene.stack.name}", 1)

    (place / "mislaid").rename(place / "bundle")
    assert "pgbackrest has failed" in done.said
    assert await scene.orders() == orders
    await eventually(lambda: scene.shop.stock_up(1), bool)


async def test_a_migration_that_fails_is_named_and_the_services_start(scene: Scene) -> None:
    with failing_migrations(scene.stack):
        moment, orders = await mistake(scene)
        restore = f"quicksand restore --to '{moment}' --migrate"
        assert "--migrate needs --in-place" in (await scene.typed(restore, 1)).said

        done = await scene.typed(f"{restore} --in-place --confirm {scene.stack.name}")

    assert re.findall(r"(\w+) was not migrated", done.said) == ["notification"]
    assert await scene.orders() == orders
    await order(scene)


@pytest.mark.parametrize(("step", "number"), [("stopping the services", signal.SIGHUP), ("recovering", signal.SIGINT)])
async def test_an_early_signal_cancels_the_restore(scene: Scene, step: str, number: int) -> None:
    moment, _ = await mistake(scene)
    orders = await scene.orders()

    with restoring(scene.stack, moment) as job:
        job.reach(step)
        job.send(number)
        assert job.end() == (1, "interrupted; the databases are as they were, and the services are up again")

    assert await scene.orders() == orders
    await order(scene)


async def test_late_signals_a_lost_terminal_and_a_second_restore_do_not_stop_it(scene: Scene) -> None:
    moment, orders = await mistake(scene)

    with restoring(scene.stack, moment) as job:
        job.reach("recovering")
        assert "is busy with a restore" in (await scene.typed(f"quicksand restore --to '{moment}'", 1)).said
        for step, number in [
            ("stopping postgres", signal.SIGINT),
            ("stopping postgres", signal.SIGTERM),
            ("starting postgres", signal.SIGQUIT),
            ("starting postgres", signal.SIGTERM),
            ("emptying", signal.SIGINT),
        ]:
            job.reach(step)
            await asyncio.sleep(0.3)  # into the step's subprocess; any other moment must do, too
            job.send(number)
        job.process.stdout.close()
        job.send(signal.SIGHUP)
        assert job.process.wait() == 0

    assert await scene.orders() == orders
    await order(scene)


async def test_an_erasure_outlives_a_restore_that_is_killed_and_repeated(scene: Scene) -> None:
    shop, email = scene.shop, "SELECT email FROM orders WHERE customer = 'leaver'"
    await shop.opened()
    await shop.ended("leaver", await shop.placed("leaver", {await shop.stock_up(1): 1}))
    moment, _ = await mistake(scene)
    key = {"Idempotency-Key": "leaver"}
    assert (await shop.ask("POST", "/erasures", customer="admin", body={"user": "leaver"}, headers=key)).status == 202
    await eventually(lambda: scene.sql(email), ERASED.__eq__, seconds=PATIENCE_SECONDS)
    with restoring(scene.stack, moment) as job:
        job.reach("emptying")
    assert "@" in await scene.sql(email)

    await scene.typed(f"quicksand restore --to '{moment}' --in-place --confirm {scene.stack.name}")

    await eventually(lambda: scene.sql(email), ERASED.__eq__, seconds=PATIENCE_SECONDS)


async def test_up_is_rejected_during_a_restore(scene: Scene) -> None:
    moment, orders = await mistake(scene)

    with restoring(scene.stack, moment) as job:
        job.reach("recovering")
        job.process.send_signal(signal.SIGSTOP)  # stands for the long recovery of a large database
        for command in ("up", "start order", "down", "rotate"):
            done = await run(scene.stack, f"quicksand {command}")
            assert done.status
            assert re.search(rf"is busy with a restore .* pid {job.process.pid},", done.said)
        assert not scene.stack.is_ready("order")
        job.process.send_signal(signal.SIGCONT)
        assert job.end()[0] == 0

    assert await scene.orders() == orders
    await order(scene)


async def test_a_service_that_is_started_without_the_lock_keeps_its_orders(scene: Scene) -> None:
    moment, orders = await mistake(scene)

    with restoring(scene.stack, moment) as job:
        job.reach("recovering")
        job.process.send_signal(signal.SIGSTOP)
        await asyncio.to_thread(scene.stack.reopening())  # as `supervisorctl start` or `docker compose up` would
        await order(scene)
        accepted = await scene.orders()
        job.process.send_signal(signal.SIGCONT)
        status, line = job.end()

    assert status == 1
    assert re.match(r"something has started .*order.* during the restore; the databases are as they were", line)
    assert await scene.orders() == accepted > orders


@pytest.mark.parametrize("step", ["stopping postgres", "starting postgres", "emptying"])
async def test_after_a_killed_restore_no_service_starts_until_the_advised_command_has_run(
    scene: Scene, step: str
) -> None:
    moment, orders = await mistake(scene)
    cluster = survey(scene.stack).running
    with restoring(scene.stack, moment) as job:
        job.reach(step)
        job.send(signal.SIGKILL)

    refusal = (await scene.typed("quicksand up", 1)).said
    assert not any(map(scene.stack.is_ready, HOSTED))
    assert survey(scene.stack).running == cluster, "no node has made an empty one"
    advised = re.search(r"restore is unfinished.* (quicksand restore .*--in-place)", refusal)
    assert advised, refusal
    await scene.typed(f"{advised[1]} --confirm {scene.stack.name}")

    assert await scene.orders() == orders
    await order(scene)


async def test_the_backups_outlive_both_nodes_disks(scene: Scene, restore_stack: NativeStack) -> None:
    """Without etcd's data the stack comes up empty then, and takes backups of that."""
    orders, moment = await scene.orders(), await scene.sql(NOW)
    await scene.sql("UPDATE heartbeat SET at = now()")  # recovery stops at a commit after its moment
    await scene.typed("quicksand backup")
    await asyncio.to_thread(restore_stack.down)
    for node in postgres.NODES:
        shutil.rmtree(restore_stack.layout.data(node))
    with pytest.raises(StackError, match="every node has lost the data"):
        await asyncio.to_thread(restore_stack.up)
    await asyncio.to_thread(restore_stack.down)
    shutil.rmtree(restore_stack.layout.data("etcd") / "data")
    await asyncio.to_thread(restore_stack.up)
    await scene.typed("quicksand backup")
    assert await scene.orders() == set()

    await scene.typed(f"quicksand restore --to '{moment}' --in-place --confirm {scene.stack.name}")

    assert await scene.orders() == orders
    await scene.typed("quicksand backup")


async def test_the_machine_is_gone_and_the_bucket_is_left(
    scene: Scene, restore_stack: NativeStack, s3: dict[str, str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The steps of docs/how-to/backups.md. Last, because it deletes the stack."""

    async def up(options: dict[str, str]) -> None:
        settings.write_text("\n".join(["[global]", *lines(options)]))
        await asyncio.to_thread(restore_stack.up)

    monkeypatch.setenv("BACKUP_CONF", str(settings := tmp_path / "backup.conf"))
    await up(s3)
    assert "repository: s3://backups/quicksand" in (await scene.typed("quicksand backup")).said
    await order(scene)
    await scene.sql("SELECT pg_switch_wal()")
    await eventually(lambda: scene.sql(UNARCHIVED), "0".__eq__, seconds=PATIENCE_SECONDS)
    orders, lost = await scene.orders(), await scene.sql("SELECT system_identifier FROM pg_control_system()")
    await asyncio.to_thread(restore_stack.down, volumes=True)

    await up(s3)
    await scene.typed("quicksand backup")  # as it does by itself after half a minute
    restore = f"quicksand restore --to latest --in-place --confirm {scene.stack.name}"
    assert f"--cluster {lost}" in (await scene.typed(restore, 1)).said
    await up(s3 | {"repo1-cipher-pass": "mistyped"})
    assert "repo1-cipher-pass" in (await scene.typed("quicksand backup list", 1)).said
    await up(s3)
    listed = (await scene.typed("quicksand backup list")).said
    assert re.search(f"cluster {lost}, .* not running\nrestorable from .* to ", listed)
    await scene.typed(f"{restore} --cluster {lost}")

    assert await scene.orders() == orders
    await order(scene)
    await scene.typed("quicksand backup")
    assert survey(scene.stack).base(None).cluster == int(lost)
