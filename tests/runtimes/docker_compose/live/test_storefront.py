"""The storefront in a browser, served by the edge's container. tests/shop/web_pages has its other tests."""

from collections.abc import AsyncIterator
from pathlib import Path

import aiohttp
import pytest

from outside.provider import Provider
from outside.shop import Shop
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.compose import ComposeStack
from web_pages import storefront
from web_pages.chromium import chromium
from web_pages.storefront import Customer


@pytest.fixture
async def buyer(project: ComposeStack, session: aiohttp.ClientSession, tmp_path: Path) -> AsyncIterator[Customer]:
    edge = project.url("edge")
    shop = Shop(session, edge, Tokens.load(project.name))
    async with chromium(tmp_path) as page, storefront.new_customer(page, session, shop, edge) as buyer:
        yield buyer
        assert page.complaints == []


async def test_a_double_click_and_reloads_while_payment_is_killed_charge_once(
    buyer: Customer, project: ComposeStack, session: aiohttp.ClientSession
) -> None:
    await storefront.buy_while_payment_is_killed(buyer, project, Provider(session, project.url("provider")))


async def test_markup_in_a_name_stays_text_and_axe_finds_nothing(buyer: Customer) -> None:
    await storefront.audit_every_view_of_a_product_named_like_markup(buyer)
