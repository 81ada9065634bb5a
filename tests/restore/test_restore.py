"""Backups, restores, and what goes wrong with them."""

import asyncio
import shutil
import time

import pytest

from outside.waiting import eventually
from quicksand.backup.nodes import survey
from quicksand.native import Stack, postgres
from quicksand.observe.prometheus import Prometheus
from restore.story import NOW, Scene, deleted_and_restored, restored_beside

PATIENCE_SECONDS = 180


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


async def test_a_restore_that_fails_opens_the_shop_as_it_was(scene: Scene, restore_stack: Stack) -> None:
    await scene.typed("quicksand backup")
    orders, newest = await scene.orders(), survey(scene.stack).backups[-1].row
    place = restore_stack.layout.backups / "backup" / str(newest["stanza"]) / str(newest["label"])
    (place / "bundle").rename(place / "mislaid")

    done = await scene.typed(f"quicksand restore --to latest --in-place --confirm {scene.stack.name}", 1)

    (place / "mislaid").rename(place / "bundle")
    assert "pgbackrest has failed" in done.said
    assert await scene.orders() == orders
    await eventually(lambda: scene.shop.stock_up(1), bool)


async def test_the_backups_outlive_both_nodes_disks(scene: Scene, restore_stack: Stack) -> None:
    """The stack comes up empty then, and takes backups of that."""
    orders, moment = await scene.orders(), await scene.sql(NOW)
    await scene.sql("UPDATE heartbeat SET at = now()")  # recovery stops at a commit after its moment
    await scene.typed("quicksand backup")
    await asyncio.to_thread(restore_stack.down)
    for node in postgres.NODES:
        shutil.rmtree(restore_stack.layout.data(node))
    await asyncio.to_thread(restore_stack.up)
    await scene.typed("quicksand backup")
    assert await scene.orders() == set()

    await scene.typed(f"quicksand restore --to '{moment}' --in-place --confirm {scene.stack.name}")

    assert await scene.orders() == orders
    await scene.typed("quicksand backup")
