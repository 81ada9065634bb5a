"""`parity.py STACK ID ..`, in a project: the sagas of a demo on that stack, and those of its scenarios in process.

Prints both as JSON: for each saga and service, the events in order, and the statuses of its rows.
"""

import asyncio
import json
import sys
from contextlib import nullcontext, redirect_stdout
from types import SimpleNamespace
from uuid import UUID

from quicksand.base.project import PROJECT
from quicksand.clients import database
from quicksand.clients.addresses import Addresses
from quicksand.explore import Call, Deliver
from quicksand.runtimes.native.temporary import temporary_postgres
from quicksand.system.host import hosted
from quicksand.system.system import started

# Emails of one order may be sent in any order, so rows and their events are sorted by kind.
EVENTS = """
    SELECT concat_ws(' ', type, sequence, data ->> 'reason', data ->> 'kind', data ->> 'total_cents') FROM outbox
    WHERE subject = $1 ORDER BY data ->> 'kind', seq
"""
TABLES = """
    SELECT table_name FROM information_schema.columns
    WHERE table_schema = 'public' AND column_name = 'status' AND table_name <> 'idempotency' ORDER BY 1
"""
STATUSES = "SELECT status::text FROM {} AS row WHERE strpos(row::text, $1) > 0 ORDER BY 1"


async def saga(databases, subject):
    found = {}
    for service, connection in databases.items():
        found[service] = [row[0] for row in await connection.fetch(EVENTS, UUID(subject))]
        for [table] in await connection.fetch(TABLES):
            found[service] += [row[0] for row in await connection.fetch(STATUSES.format(table), subject)]
    return found


async def play_starter(system):
    """Its own demo, unchanged."""
    user = SimpleNamespace(post=system.user("demo").post, until=lambda *_, **__: system.advance(seconds=2))
    demo = SimpleNamespace(user=lambda: user, show=lambda *_, **__: system.settle(), stack=system, frozen=system.paused)
    await PROJECT.module("demo").play(demo)


async def play_shop(system):
    """Its own stories. Only their ways to wait and to slow the provider down are replaced."""
    stories, user = PROJECT.module("demo.stories"), system.user("demo")
    for product in stories.PRODUCTS:
        body = {"name": product.name, "price_cents": product.price_cents, "stocked": 100}
        await system.user("admin").request("PUT", f"/products/{product.sku}", body)

    async def place(items, token, **_):
        lines = [{"sku": sku, "quantity": quantity} for sku, quantity in items.items()]
        return (await user.post("/orders", {"items": lines, "payment_token": token, "email": "a@shop.example"}))["id"]

    async def asked_for(order, service, kind):
        name = system.world.names.of(order)
        if kind == "charge":
            assert await Deliver(service, f"order.placed {name}").run(system.world)
            assert await Call(service, f"charge {name}", "response delayed").run(system.world)

    shop = SimpleNamespace(
        place=place,
        cancel=lambda order: user.post(f"/orders/{order}/cancel"),
        wait_until=lambda *_: system.advance(minutes=3 if system.world.paused else 0),
        record_fault=print,
    )
    stories.provider_faults = lambda *_, **__: nullcontext()
    short_ttl = SimpleNamespace(ready=system.settle, url="", extra=SimpleNamespace(stop=print))
    stage = stories.Stage(
        shop, "", SimpleNamespace(asked_for=asked_for), SimpleNamespace(frozen=system.paused), short_ttl
    )
    for story in (*stories.ON_ANY_RUNTIME, stories.expired):
        await story(stage)
        await system.settle()


async def compare(address, stack, *subjects):
    async with database.connect(Addresses.load(stack)) as databases:
        real = [await saga(databases.primary, subject) for subject in subjects]
    async with hosted(address) as host, started(host) as system:
        await (play_shop if PROJECT.package == "shop" else play_starter)(system)
        own = dict.fromkeys(str(event.subject) for event in system.events)
        return real, [await saga(await system.world.databases(), subject) for subject in own]


if __name__ == "__main__":
    with temporary_postgres() as url, redirect_stdout(sys.stderr):
        both = asyncio.run(compare(url, *sys.argv[1:]))
    print(json.dumps(both))
