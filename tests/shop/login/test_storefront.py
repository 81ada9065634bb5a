"""The storefront logs in at the provider where an issuer is set."""

from urllib.parse import parse_qs, urlsplit

import pytest

from login.identity import API
from login.journeys import log_in
from outside.shop import fresh
from web_pages.chromium import chromium
from web_pages.storefront import Storefront, part


@pytest.fixture
async def browser(identity, stack, tmp_path):
    async with chromium(tmp_path) as page:
        yield Storefront(page, stack.url("edge"))
        assert page.complaints == []
        assert not any(url.endswith("/front/token") for url in page.asked)


async def test_a_customer_logs_in_at_the_checkout_buys_and_logs_out(browser, sku, shop):
    user = fresh("user")
    await browser.go(f"checkout/{sku}")
    await browser.says("Please log in")
    await browser.audit()
    await log_in(browser, part("logIn"), user)
    await browser.says("Pay €12.50")
    assert await browser.page.run("location.search") == ""
    await browser.page.run("document.forms[0].email.value = 'user@shop.example'")
    await browser.click(part("pay"))
    order_id = await browser.order_id()
    await browser.reload()
    await browser.says("Your tickets are booked")
    assert (await shop.order(user, order_id))["status"] == "confirmed"

    await browser.click("#log-out")
    await browser.says("Log in")
    await browser.go("orders")
    await browser.says("Please log in")
    await browser.click("#log-in")
    await browser.page.until("document.querySelector('[name=user]')")  # although the provider knows the user


async def test_only_the_first_audience_is_requested(browser):
    await browser.go("orders")
    await browser.says("Please log in")
    await log_in(browser, "#log-in", fresh("user"))
    assert {each for url in browser.page.asked for each in parse_qs(urlsplit(url).query).get("audience", ())} == {API}


async def test_a_repeated_response_leaves_the_customer_logged_in(browser):
    """Otherwise the page would hide "Log out" while it still has the token."""
    user = fresh("user")
    await browser.go("orders")
    await browser.says("Please log in")
    await log_in(browser, "#log-in", user)
    await browser.page.open(f"{browser.url}/?code=a&state=b")
    await browser.says("Log out", user)


async def test_a_response_to_no_login_of_this_tab_is_rejected(browser, identity):
    await browser.page.open(f"{browser.url}/?code=a&state=b")
    await browser.says("This login was not started in this tab", "Log in")
    assert not any(url.startswith(identity.url) for url in browser.page.asked)
