"""Staff find a paid order whose address is mistyped, and resend its email. `verify` accepts that, if it is recorded."""

import asyncio
import os
import subprocess
import sys
from pathlib import Path

import aiohttp

from outside.mailbox import Mailbox, message_id
from outside.recording import RecordingShop
from outside.shop import email_of, fresh
from outside.waiting import eventually
from quicksand.clients.tokens import Tokens
from shop.history import client_record
from tools.verify.world import World, harmed, red

pytest_plugins = ("tools.verify.fixtures",)


async def test_verify_accepts_a_corrected_address_only_with_its_record(
    world: World, session: aiohttp.ClientSession, tokens: Tokens, mailbox: Mailbox, tmp_path: Path
) -> None:
    shop = RecordingShop(session, world.stack.url("edge"), tokens)
    shop.told = history = tmp_path / "history.jsonl"
    customer, corrected = fresh("refused"), fresh("customer")  # the mail server rejects the first address
    order_id = await shop.placed(customer, {await shop.stock_up(): 1})

    async def seen_by_staff() -> list[str]:
        timeline = (await shop.ask("GET", f"/orders/staff/{order_id}/timeline", customer="admin")).json()
        return [row["status"] for part in ("payments", "notifications") for row in timeline[part] or ()]

    await eventually(seen_by_staff, lambda found: found == ["captured", "failed"])
    for reader in (customer, "admin"):
        await eventually(lambda: shop.notifications(reader, order_id), lambda found: "'failed'" in str(found))  # noqa: B023

    command = [
        sys.executable,
        "-m",
        "quicksand_email_ops.resend",
        str(order_id),
        "--to",
        email_of(corrected),
        "--by",
        "sam",
    ]
    environment = {**os.environ, "STACK": world.stack.name, "RUNTIME": "native"}
    done = await asyncio.to_thread(subprocess.run, command, env=environment, capture_output=True, text=True)
    assert (done.stderr, done.stdout.splitlines()[-1:]) == ("", ["1 queued again"])
    await mailbox.got(corrected, message_id(order_id, "order_confirmed"))

    # The resent email's second event is followed by the first events of two other emails.
    await shop.cancelled(customer, order_id)
    await shop.payment_is(customer, order_id, "refunded")
    report = await world.check(record=client_record.read(history))
    assert report.ok, "\n".join(report.lines)

    record = f"order_id = '{order_id}'"
    delete = f"DELETE FROM address_corrections WHERE {record}"  # noqa: S608  a UUID
    with harmed(world.stack, "notifications", "address_corrections", record, delete):
        assert red(await world.check(record=client_record.read(history))) == {5}
