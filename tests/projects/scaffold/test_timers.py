"""docs/how-to/timers.md does what it says, in a copy of the checkout and on a stack of its own."""

import asyncio

import aiohttp
import pytest

from outside import examples
from outside.checkout import copied, python, run
from outside.shop import Shop
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, free_base

pytestmark = pytest.mark.phase("no_stack")

PAGE = CHECKOUT / "docs" / "how-to" / "timers.md"
NAME = "timers"


@pytest.fixture(scope="module")
def copy(tmp_path_factory):
    with copied(tmp_path_factory.mktemp(NAME)) as checkout:
        python(checkout, "-m", *examples.command("quicksand new-service"))
        for example in examples.of_page(PAGE):
            example.follow(checkout / "services" / "shipping")
        assert "0002_timers.py" in python(checkout, "-m", *examples.command("quicksand new-migration", PAGE))
        yield checkout


def test_the_service_passes_its_tests_lint_and_types_and_needs_no_further_migration(copy):
    assert "test_shipping_timeouts.py ." in python(copy, "-m", "pytest", "services/shipping")
    python(copy, "-m", "ruff", "check", "services/shipping")
    python(copy, "-m", "ruff", "format", "--check", "services/shipping")
    python(
        copy, "-m", "mypy", "--cache-dir", str(CHECKOUT / ".mypy_cache"), "--exclude", "/tests/", "services/shipping"
    )
    assert python(copy, "-m", "quicksand", "new-migration", "shipping", "again") == "no migration is needed\n"


async def test_a_timer_that_fails_fires_the_alert_and_takes_effect_after_the_repair(copy):
    handlers, declaration = (copy / "services/shipping" / name for name in ("shipping/handlers.py", "service.toml"))
    handlers.write_text(handlers.read_text().replace("minutes=10", "seconds=1"))
    # The mail server speaks no HTTP, so the calls to the carrier never get an outcome.
    declaration.write_text(declaration.read_text() + 'QS_CARRIER_URL = "http://{mail}/"\n')
    python(copy, "-m", "quicksand.dev.generate")
    variables = {"RUNTIME": "native", "STACK": NAME, "BASE_PORT": str(free_base())}
    NativeStack(NAME).down(volumes=True)
    try:
        await asyncio.to_thread(run, copy, "make", "up", variables=variables)
        stack = NativeStack(NAME)

        async def sql(statement):
            return await asyncio.to_thread(stack.sql, statement, "shipments")

        await sql("ALTER TABLE shipments ADD CONSTRAINT broken CHECK (status <> 'refused')")
        async with aiohttp.ClientSession() as session:
            shop = Shop(session, stack.url("edge"), Tokens.load(NAME))
            await shop.placed("ann", {await shop.stock_up(): 1})

            async def alerts():
                async with session.get(f"{stack.url('prometheus')}/api/v1/alerts") as response:
                    found = (await response.json())["data"]["alerts"]
                return {(each["labels"]["alertname"], each["state"]) for each in found}

            await eventually(alerts, lambda found: ("TimersOverdue", "firing") in found, seconds=120)
        assert "broken" in await sql("SELECT error FROM timers")
        await asyncio.to_thread(run, copy, "make", "kill", "C=shipping", variables=variables)
        await sql("ALTER TABLE shipments DROP CONSTRAINT broken")
        await eventually(lambda: sql("SELECT status FROM shipments"), lambda said: "refused" in said, seconds=120)
        assert (await sql("SELECT count(*) FROM timers")).strip() == "0"
    finally:
        NativeStack(NAME).down(volumes=True)
