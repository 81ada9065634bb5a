"""The pages for people: every address that `make up` prints has one; the shop's are there in development only."""

import os
import re
import subprocess
from pathlib import Path
from typing import Any

import aiohttp
import pytest

from chassis.http.authentication import Authenticator
from chassis.http.keys import TokenSettings
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.base import addresses
from quicksand.base.checkout import CHECKOUT, INFRA
from quicksand.runtimes.native import NativeStack, edge, free_base, tokens
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.stack import probes

PATHS = ("/", "/docs", "/openapi.json", "/front/token")


async def test_every_address_that_is_printed_answers_with_a_page(
    stack: NativeStack, session: aiohttp.ClientSession
) -> None:
    printed = [line.split()[0] for line in addresses.lines(stack.places)]
    assert stack.url("edge") in printed
    for url in printed:
        async with session.get(url) as answer:
            assert (answer.status, answer.content_type) == (200, "text/html"), url


async def test_what_a_page_needs_is_there(stack: NativeStack, session: aiohttp.ClientSession) -> None:
    for page in (stack.url("edge") + "/", stack.url("edge") + "/docs", stack.url("provider"), stack.url("mailsink")):
        async with session.get(page) as answer:
            needed = re.findall(r'(?:src|href)="(/[^"]+)"', await answer.text())
        assert needed
        for path in needed:
            async with session.get("/".join(page.split("/")[:3]) + path) as answer:
                assert answer.status == 200, path


@pytest.mark.slow
async def test_the_front_page_knows_how_many_instances_are_ready(
    stack: NativeStack, session: aiohttp.ClientSession
) -> None:
    async def ready() -> Any:
        async with session.get(f"{stack.url('edge')}/front/services") as answer:
            return await answer.json()

    await eventually(ready, lambda seen: seen == {"order": 2, "payment": 2, "notification": 2})
    stack.stop("notification-2")
    await eventually(ready, lambda seen: seen["notification"] == 1)
    stack.start("notification-2")
    await eventually(ready, lambda seen: seen["notification"] == 2)


async def test_the_front_pages_token_is_a_customers_and_no_more(shop: Shop) -> None:
    token = (await shop.ask("GET", "/front/token")).text.strip()
    header = {"Authorization": f"Bearer {token}"}
    assert (await shop.ask("GET", "/orders", headers=header)).status == 200
    product = {"name": "Mine", "price_cents": 1, "stocked": 1}
    assert (await shop.ask("PUT", f"/products/{fresh('sku')}", headers=header, body=product)).status == 403


async def test_the_examples_in_the_documentation_work(shop: Shop, customer: str) -> None:
    schemas = (await shop.ask("GET", "/openapi.json")).json()["components"]["schemas"]
    product, order = (schemas[name]["examples"][0] for name in ("ProductIn", "PlaceOrder"))
    sku = order["items"][0]["sku"]
    assert (await shop.ask("PUT", f"/products/{sku}", customer="admin", body=product)).status == 200
    key = {"Idempotency-Key": fresh("key")}
    assert (await shop.ask("POST", "/orders", customer=customer, body=order, headers=key)).status == 202


@pytest.mark.parametrize(("environment", "status"), [("development", 200), ("production", 404), ("", 404)])
def test_the_shops_pages_are_there_in_development_only(tmp_path: Path, environment: str, status: int) -> None:
    layout, plan = Layout(tmp_path), Plan(base_port=free_base())
    layout.config.mkdir()
    tokens.generate(layout)
    edge.configure(layout, plan)
    program = edge.program(layout, plan)
    variables = {**os.environ, **program.environment, "ENVIRONMENT": environment}
    with subprocess.Popen(program.command, env=variables, stdout=subprocess.DEVNULL) as haproxy:
        try:
            while not program.ready():
                assert haproxy.poll() is None, "HAProxy has ended"
            assert {probes.http_status(plan.ports["edge"], path) for path in PATHS} == {status}
        finally:
            haproxy.kill()


async def test_the_token_for_compose_is_signed_with_the_committed_key() -> None:
    secrets = CHECKOUT / "infra" / "compose" / "secrets"
    keys = Authenticator(TokenSettings(keys_file=secrets / "token-keys" / "token_keys.json"), production=False)
    caller = await keys.caller(f"Bearer {(INFRA / 'edge' / 'visitor').read_text().strip()}")
    assert caller.principal == "visitor"
