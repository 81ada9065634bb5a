"""`DELETE FROM orders` while orders flow, and the way back, as docs/how-to/backups.md tells it. For any runtime."""

import asyncio
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from uuid import UUID

import aiohttp

from faults.load import Load
from faults.verdict import verify
from oncall.typed import Done, run
from outside.provider import Provider
from outside.recording import RecordingShop
from outside.waiting import eventually
from quicksand.clients.history import record_fault
from quicksand.clients.tokens import Tokens
from quicksand.stack import Stack
from shop.invariants.mails import ORDER_ID

PER_SECOND = 20
MANY = 1_000_000
CARDS: Mapping[str, int] = {"tok_ok": 9, "tok_declined": 1}
NOW = "SELECT clock_timestamp()"
PENDING = "SELECT count(*) FROM orders WHERE status = 'pending'"
LAST_EXPIRY = "SELECT max(expires_at) FROM orders"
REST_SECONDS = 180
# This migration changes no table of a service, so the running instances do without it. One that starts waits for it.
BEFORE_AN_UPGRADE = "DELETE FROM chassis_migrations WHERE name = '0007_sidecar_origin' RETURNING name"
REJECT_MIGRATIONS = """
    CREATE FUNCTION reject() RETURNS event_trigger LANGUAGE plpgsql AS $$
        BEGIN IF session_user <> 'postgres' THEN RAISE 'rejected by a test'; END IF; END
    $$;
    CREATE EVENT TRIGGER reject ON ddl_command_start WHEN TAG IN ('CREATE TABLE') EXECUTE FUNCTION reject()
"""


@contextmanager
def failing_migrations(stack: Stack) -> Iterator[None]:
    """The migration job of the notification service fails inside the block."""
    stack.sql(REJECT_MIGRATIONS, "notifications")
    try:
        yield
    finally:
        stack.sql("DROP FUNCTION reject CASCADE", "notifications")


@dataclass(frozen=True)
class Scene:
    """A stack, its shop, and a directory for what its clients were told."""

    stack: Stack
    session: aiohttp.ClientSession
    directory: Path
    per_second: float = PER_SECOND

    @property
    def told(self) -> Path:
        return self.directory / "told.jsonl"

    @property
    def shop(self) -> RecordingShop:
        shop = RecordingShop(self.session, self.stack.url("edge"), Tokens.load(self.stack.name))
        shop.told = self.told
        return shop

    async def typed(self, command: str, status: int = 0) -> Done:
        done = await run(self.stack, command)
        print(f"\n$ {command}\n{done.said[-1200:]}")
        assert done.status == status, done.said
        return done

    async def sql(self, statement: str) -> str:
        return await asyncio.to_thread(self.stack.sql, statement, "orders")

    async def orders(self) -> set[UUID]:
        return {*map(UUID, (await self.sql("SELECT id FROM orders")).split())}


async def more(load: Load, orders: int) -> None:
    """Wait until so many more were accepted."""
    wanted = len(load.accepted) + orders

    async def accepted() -> int:
        return len(load.accepted)

    await eventually(accepted, wanted.__le__, seconds=REST_SECONDS)


async def deleted_and_restored(scene: Scene) -> None:
    shop, provider = scene.shop, Provider(scene.session, scene.stack.url("provider"))
    sku = await shop.stock_up(MANY)
    regretted = await shop.placed("regretting", {sku: 1})
    await shop.ended("regretting", regretted)
    record_fault(scene.told, "restore")
    load = Load(shop, scene.told, [sku], "restore")
    assert "0007" in await asyncio.to_thread(scene.stack.sql, BEFORE_AN_UPGRADE, "notifications")

    async with asyncio.TaskGroup() as group:
        flowing = group.create_task(load.run(MANY, scene.per_second, CARDS))
        await scene.typed("quicksand backup")
        await more(load, 40)
        # Freezing can take seconds. Under load, orders would be shed from then until payment resumes.
        load.stop()
        await flowing
        await eventually(lambda: scene.sql(PENDING), "0".__eq__, seconds=REST_SECONDS, poll_seconds=1)
        with scene.stack.frozen("payment"):  # these exist at the restored second, and are charged after it
            placed = await asyncio.gather(*(shop.insist("unlucky", {sku: 1}) for _ in range(5)))
            charged_later = [UUID(response.json()["id"]) for response in placed]
            expired = f"SELECT now() > '{await scene.sql(LAST_EXPIRY)}'"
            group.create_task(load.run(MANY, scene.per_second, CARDS))
            await more(load, 5)
            before = {*load.accepted}
            moment = datetime.fromisoformat(await scene.sql(NOW))
            assert [await provider.ledger(order) for order in charged_later] == [[]] * 5
        for order in charged_later:
            await provider.ledger_says(order, "capture")
        # The backlog of the freeze may still make the edge shed requests.
        cancelled = await eventually(lambda: shop.cancel("regretting", regretted), lambda answer: answer.status != 503)
        assert cancelled.status == 200, cancelled.text
        await provider.ledger_says(regretted, "capture", "refund")
        await more(load, 40)
        await scene.sql("DELETE FROM orders")
        await more(load, 20)
        assert "they were deleted" in (await scene.typed("quicksand reconcile --apply", 2)).said
        load.stop()
        restore = f"quicksand restore --to '{moment}' --in-place"
        assert "nothing was changed" in (await scene.typed(restore, 1)).said
    await eventually(lambda: scene.sql(expired), "t".__eq__, seconds=REST_SECONDS, poll_seconds=1)
    assert "not migrated" not in (await scene.typed(f"{restore} --migrate --confirm {scene.stack.name}")).said

    kept = await scene.orders()
    lost = load.accepted.keys() - kept
    assert {*before, *charged_later} <= kept
    assert len(lost) >= 50
    red = await verify(scene.stack.name, scene.told, wait_seconds=REST_SECONDS)
    assert {*red.findings[1]["acknowledged (202), but there is no such order"]} == {*map(str, lost)}
    for order in charged_later:
        assert (await shop.order("unlucky", order))["reason"] == "expired"
        assert await provider.kept_cents(order) > 0

    await _reconciled(scene, sku, lost, regretted, charged_later)


async def _reconciled(scene: Scene, sku: str, lost: set[UUID], regretted: UUID, charged_later: list[UUID]) -> None:
    shop, provider = scene.shop, Provider(scene.session, scene.stack.url("provider"))
    listed = scene.directory / "lost.txt"
    reconcile = f"quicksand reconcile --told {scene.told}"
    await scene.typed(f"{reconcile} > {listed}", 1)
    assert {*map(str, [*lost, regretted, *charged_later])} <= {*ORDER_ID.findall(listed.read_text())}
    explained = ("--explained-in", str(listed))
    unpaid = await verify(scene.stack.name, scene.told, wait_seconds=REST_SECONDS, bounds=explained)
    assert unpaid.findings[3]["in the provider's ledger, but without a payment"], "no word excuses money that is kept"
    (unreturned,) = [names for words, names in unpaid.findings[3].items() if "keeps the money" in words]
    assert {*map(str, charged_later)} <= {*unreturned}

    again = Load(shop, scene.told, [sku], "afterwards")
    async with asyncio.TaskGroup() as group:
        group.create_task(again.run(MANY, scene.per_second, CARDS))
        await more(again, 20)
        await scene.typed(f"{reconcile} --apply > {listed}")
        again.stop()

    green = await verify(scene.stack.name, scene.told, wait_seconds=REST_SECONDS, bounds=explained)
    assert green.ok, str(green)
    assert green.counts("told")["lost orders explained"] == len(lost)
    assert {await provider.kept_cents(id_) for id_ in [*sorted(lost)[:50], *charged_later]} == {0}
    assert (await shop.order("regretting", regretted))["status"] == "cancelled"


async def restored_beside(scene: Scene) -> None:
    """To a moment after a failover, with the backup from before it."""
    shop, name = scene.shop, f"{scene.stack.name}-restored"
    load = Load(shop, scene.told, [await shop.stock_up(MANY)], "beside")
    await scene.typed("quicksand backup")
    await asyncio.to_thread(scene.stack.failover)
    try:
        async with asyncio.TaskGroup() as group:
            group.create_task(load.run(MANY, scene.per_second, CARDS))
            await more(load, 20)
            before, moment = {*load.accepted}, await scene.sql(NOW)
            await more(load, 40)
            await scene.typed(f"quicksand restore --to '{moment}'")
            load.stop()
        rows = await scene.typed(f"quicksand admin --stack {name} primary -d orders -Atc 'SELECT id FROM orders'")  # noqa: S608  our own name
        later = await scene.sql(f"SELECT id FROM orders WHERE created_at > '{moment}'")  # noqa: S608  the server's own words
        assert {*map(str, before)} <= {*rows.said.split()}
        assert later
        assert not {*later.split()} & {*rows.said.split()}
        assert load.accepted.keys() <= await scene.orders()
        assert "choose another name" in (await scene.typed("quicksand restore --to latest", 1)).said
    finally:
        await run(scene.stack, f"quicksand down --stack {name} --volumes")
