"""`python -m quicksand.demo`: orders that end in every way an order can, each with its chain of events; then `verify`.

Starts the stack first if it is not running, as `up` does. The orders take about half a minute.
The exit status is that of `verify`.
"""

import asyncio
import os
import sys
import tempfile
from contextlib import AsyncExitStack
from pathlib import Path

import aiohttp

from quicksand.bearer import Tokens
from quicksand.command import Parser, sentences
from quicksand.demo.chain import Chains
from quicksand.demo.expiry import breakable_stack, hasty_orders
from quicksand.demo.shop import Shop
from quicksand.demo.stories import EVERYWHERE, PRODUCTS, Stage, Story, expired
from quicksand.runtime import starting
from quicksand.simulators import provider_faults
from quicksand.stack import Stack, remembered
from quicksand.stack.ports import HOST
from quicksand.verify import broker, checks, client_record, database
from quicksand.verify.addresses import Addresses

TIMEOUT_SECONDS = 15


def main() -> None:
    parser = Parser(prog="python -m quicksand.demo", description=__doc__)
    parser.add_argument("--stack", help="a stack's name (env STACK, where no addresses are set)")
    arguments = parser.parse_args()
    with sentences():
        if arguments.stack or not os.environ.get("EDGE_URL"):  # with addresses, the stack is somebody else's to start
            starting.unless_running(arguments.stack)
        sys.exit(asyncio.run(_demonstrate(arguments.stack)))


async def _demonstrate(name: str | None) -> int:
    addresses = Addresses.load(name)
    stack = breakable_stack(addresses, name or remembered.name_or_default())
    with tempfile.TemporaryDirectory(prefix="quicksand-demo-") as directory:
        record = Path(directory) / "told.jsonl"
        await _tell(addresses, Tokens.load(name), stack, record)
        print("python -m quicksand.verify", flush=True)
        report = await checks.run(addresses, client_record.read(record))
    print("\n".join(report.lines))
    if addresses.edge.startswith(f"http://{HOST}:"):  # a container knows the edge by a name that no browser does
        down = f"make down STACK={name}" if name else "make down"
        print(f"\nThe shop keeps running; stop it with: {down}\nOpen {addresses.edge}")
    return 0 if report.ok else 1


async def _tell(addresses: Addresses, tokens: Tokens, stack: Stack | None, record: Path) -> None:
    async with AsyncExitStack() as block:
        recorder = block.enter_context(client_record.Recorder(record))
        databases = await block.enter_async_context(database.connect(addresses))
        timeout = aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)
        http = await block.enter_async_context(aiohttp.ClientSession(timeout=timeout))
        await block.enter_async_context(provider_faults(addresses.provider))
        hasty = await block.enter_async_context(hasty_orders(stack)) if stack else None
        shop = Shop(http, addresses.edge, recorder, tokens)
        chains = Chains(databases.primary, broker.declared())
        for product in PRODUCTS:
            await shop.stock_up(product)
        print(f"{len(PRODUCTS)} products are offered at {addresses.edge}\n", flush=True)
        stage = Stage(shop, addresses.provider, chains, stack, hasty)
        for story in (*EVERYWHERE, *([expired] if stack else [])):
            await _play(story, stage)
        if stack is None:
            print("left out: an order that expires, because no instance with another setting can be started there\n")


async def _play(story: Story, stage: Stage) -> None:
    print(story.__doc__, flush=True)
    lines = await stage.chains.complete(await story(stage))
    print("\n".join(lines), end="\n\n", flush=True)


if __name__ == "__main__":
    main()
