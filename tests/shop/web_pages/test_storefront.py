"""The storefront in a real browser. With PICTURES=DIRECTORY, each view is kept: light and dark, desktop and phone."""

import asyncio
import json
import os
import sys
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from pathlib import Path

import pytest

from outside.books import Books
from outside.provider import Provider
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.runtimes.native import NativeStack
from web_pages import storefront
from web_pages.chromium import Page
from web_pages.conftest import Keep
from web_pages.storefront import DESK, NOTICE_LINK, PHONE, RETRY_AFTER_SECONDS, Customer, Storefront, killed, part

Look = Callable[[str], Awaitable[None]]
STORED = """new Promise((resolve) => {
  indexedDB.open("storefront").onsuccess = ({ target }) => {
    const request = target.result.transaction("intentions").objectStore("intentions").getAll();
    request.onsuccess = () => resolve(JSON.stringify(request.result.map((all) => [...all.values()])));
  };
})"""
AN_HOUR_LATER = "{ const now = Date.now; Date.now = () => now() + 3600_000 }"


@pytest.fixture
def look(page: Page, keep: Keep) -> Look:
    """Keeps pictures of the current view, and audits it."""

    async def look(name: str) -> None:
        for device, size in (("phone", PHONE), ("desk", DESK)):
            for theme in ("dark", "light"):
                keep(f"{name}-{device}-{theme}", await page.picture(size, dark=theme == "dark"))
        await Storefront(page, "").audit()

    return look


async def test_a_visitor_buys_a_ticket_reads_the_email_and_cancels(
    page: Page, stack: NativeStack, shop: Shop, provider: Provider, look: Look
) -> None:
    await shop.opened()
    visitor = Storefront(page, stack.url("edge"))
    await visitor.go()
    await visitor.says("Festival, one day", "€129.00", "available")
    await look("events")
    await visitor.click("a[href='#/checkout/concert-floor']")
    await visitor.says("Pay €45.00", "available")
    await look("checkout")
    await visitor.click(part("pay"), times=2)
    order_id = await visitor.order_id()
    await visitor.says("Your tickets are booked", "visitor@shop.example", "Open the test inbox")
    await visitor.has_step("Confirmation email", "Sent")
    await look("confirmed")
    inbox = await page.run(f"document.querySelector('{part('inbox')}').href")

    await visitor.click(part("cancel"))
    await look("question")
    await visitor.click("dialog [value=keep]")
    await page.until("!document.querySelector('dialog').open")
    assert (await shop.order("visitor", order_id))["status"] == "confirmed"
    await visitor.cancel()
    await visitor.says("Your order is cancelled", "Refunded", "Refund email")
    assert await provider.ledger(order_id) == ["capture", "refund"]
    await look("cancelled")

    await visitor.buy("festival-day", "tok_declined")
    await visitor.says("Your payment was declined")
    await look("declined")
    await visitor.buy("concert-balcony")
    await visitor.says("Your tickets are booked")
    await visitor.go("orders")
    await visitor.says("1 × Festival, one day", "1 × Concert, on the floor")  # noqa: RUF001  as the page writes it
    await look("orders")

    await page.open(inbox)
    await visitor.says(f"Your order {order_id} is confirmed")


@pytest.fixture
def patient_orders(stack: NativeStack) -> Iterator[None]:
    """On the tests' stack an order would expire before payment has restarted on a busy machine."""
    with stack.configured("order", {"QS_ORDER_TTL_SECONDS": "120"}):
        yield


@pytest.mark.usefixtures("patient_orders")
async def test_a_double_click_and_reloads_while_payment_is_killed_charge_once(
    buyer: Customer, stack: NativeStack, provider: Provider
) -> None:
    await storefront.buy_while_payment_is_killed(buyer, stack, provider)


@pytest.fixture
async def second(buyer: Customer, sku: str, tmp_path: Path) -> AsyncIterator[Storefront]:
    """A second tab of the buyer's browser, with the checkout open."""
    async with storefront.further_tab(buyer, tmp_path) as second:
        await second.go(f"checkout/{sku}")
        await second.says("Pay €12.50")
        yield second


@pytest.mark.parametrize("reloaded", [False, True])
async def test_a_second_tab_orders_again_only_on_purpose(
    buyer: Customer, second: Storefront, sku: str, provider: Provider, *, reloaded: bool
) -> None:
    await buyer.buy(sku)
    first = await buyer.order_id()
    if reloaded:
        await second.reload()
    await buyer.says("Your tickets are booked")
    await second.page.until(f"document.forms[0] && !{NOTICE_LINK}")  # the notice would move the button

    await second.click(part("pay"), times=2)
    await second.says("We have not placed a second order")
    await second.page.until("document.forms[0].dataset.state == 'editing'")
    await buyer.has_paid_once(provider)

    await second.click(part("pay"))
    again = await second.order_id()
    await second.says("Your tickets are booked")
    await buyer.buy(sku)
    assert len({first, again, await buyer.order_id()}) == 3


async def test_of_two_tabs_that_pay_at_the_same_moment_one_is_refused(
    buyer: Customer, second: Storefront, sku: str, provider: Provider
) -> None:
    await buyer.go(f"checkout/{sku}")
    await buyer.says("Pay €12.50")
    # Neither tab hears of the other.
    pay = "BroadcastChannel.prototype.postMessage = () => {}; document.forms[0].requestSubmit()"
    await asyncio.gather(buyer.page.run(pay), second.page.run(pay))
    for each in (buyer, second):
        await each.page.until("/tickets are booked|not placed a second order/.test(document.body.innerText)")
    assert sorted(["are booked" in await each.text() for each in (buyer, second)]) == [False, True]
    [order] = await buyer.orders()
    assert await provider.ledger(order["id"]) == ["capture"]


async def test_the_notice_leads_to_the_order_that_another_tab_has_finished(
    buyer: Customer, second: Storefront, sku: str, provider: Provider, look: Look
) -> None:
    buyer.network.outage = "down"
    await second.click(part("pay"))
    await second.says("We keep trying")
    await buyer.go()
    await buyer.says("is not finished", "available")
    await look("unfinished")
    link = await buyer.page.run(f"{NOTICE_LINK}.href")
    buyer.network.outage = None
    order_id = await second.order_id()
    await buyer.page.until("!document.body.innerText.includes('Go to that order')")

    await buyer.page.open(link)
    assert await buyer.order_id() == order_id
    await buyer.has_paid_once(provider)


async def test_a_reloaded_checkout_opens_the_order_that_another_tab_has_finished(
    buyer: Customer, second: Storefront, sku: str, provider: Provider
) -> None:
    buyer.network.outage = "down"
    await second.click(part("pay"))
    await second.says("We keep trying")
    await buyer.go(f"checkout/{sku}")
    await buyer.says("We keep trying")
    address = await buyer.page.run("location.href")
    await buyer.page.open("about:blank")  # as a browser unloads a tab in the background
    buyer.network.outage = None
    await second.says("Your tickets are booked")

    await buyer.page.open(address)
    await buyer.has_paid_once(provider)


async def test_a_purchase_survives_a_reload_that_comes_before_its_record(
    buyer: Customer, sku: str, provider: Provider
) -> None:
    await buyer.go(f"checkout/{sku}")
    await buyer.says("Pay €12.50")
    await buyer.page.run("IDBObjectStore.prototype.get = () => ({})")  # a request that never completes
    await buyer.click(part("pay"))
    await buyer.says("Placing your order")
    await buyer.reload()
    await buyer.has_paid_once(provider)


async def test_other_tickets_are_bought_while_a_purchase_is_unfinished(
    buyer: Customer, second: Storefront, shop: Shop, sku: str
) -> None:
    other = await shop.stock_up()
    await buyer.go(f"checkout/{other}")
    await buyer.says("Pay €12.50")
    buyer.network.outage = "mute"
    for each in (second, buyer):
        await each.page.click(part("pay"))
        await each.says("We keep trying")
    buyer.network.outage = None
    await second.says("Your tickets are booked", f"× Ticket {sku}")  # noqa: RUF001  as the page writes it
    await buyer.says("Your tickets are booked", f"× Ticket {other}")  # noqa: RUF001
    assert sorted(order["items"][0]["sku"] for order in await buyer.orders()) == sorted([sku, other])


@pytest.mark.parametrize(
    ("stocked", "notice", "outcome"),
    [(1, "has gone through", "Your tickets are booked"), (0, "was not accepted", "There are not enough tickets left")],
)
async def test_a_purchase_goes_on_in_another_view_and_its_outcome_waits_to_be_seen(
    buyer: Customer, shop: Shop, look: Look, *, stocked: int, notice: str, outcome: str
) -> None:
    buyer.network.outage = "down"
    await buyer.buy(await shop.stock_up(stocked))
    await buyer.says("We keep trying")
    await buyer.go("orders")
    await buyer.says("is not finished", "You have no orders yet")
    buyer.network.outage = None
    await buyer.says(notice)
    await buyer.page.until(f"document.querySelectorAll('.orders li').length == {stocked}")
    await buyer.reload()
    await buyer.says(notice)
    await look(f"outcome-{stocked}")
    await buyer.page.run(f"{NOTICE_LINK}.click()")
    await buyer.says(outcome)
    await buyer.go()
    await buyer.says("Be there")
    await buyer.page.until(f"!{NOTICE_LINK}")


async def test_a_cancellation_resumes_after_a_reload(
    buyer: Customer, sku: str, stack: NativeStack, provider: Provider, look: Look
) -> None:
    await buyer.buy(sku)
    order_id = await buyer.order_id()
    await buyer.says("Your tickets are booked")
    async with killed(stack, "order"):
        await buyer.cancel()
        await buyer.says("We keep trying")
        await look("cancelling")
        await buyer.reload()
        await buyer.says("Your cancellation is not finished")
    await buyer.says("Your order is cancelled")
    await provider.ledger_says(order_id, "capture", "refund")


async def test_a_cancellations_notice_is_not_taken_for_the_order_on_the_page(
    buyer: Customer, shop: Shop, sku: str
) -> None:
    kept = await shop.placed(buyer.name, {sku: 1})
    await buyer.buy(sku)
    await buyer.says("Your tickets are booked")
    buyer.network.outage = "down"
    await buyer.cancel()
    await buyer.says("Your cancellation is not finished")
    await buyer.go(f"orders/{kept}")
    await buyer.says(str(kept))
    buyer.network.outage = None
    await buyer.says("has gone through", "Your tickets are booked")
    assert "Your cancellation of another order has gone through" in await buyer.text()


async def test_a_cancelled_order_shows_its_refund_before_payment_has_heard_of_it(
    buyer: Customer, shop: Shop, sku: str
) -> None:
    await buyer.buy(sku)
    await buyer.has_step("Confirmation email", "Sent")
    path = f"/orders/{await buyer.order_id()}/timeline"
    buyer.network.documents[path] = (await shop.ask("GET", path, customer=buyer.name)).json()
    await buyer.cancel()
    await buyer.says("Your order is cancelled")
    assert "Refund of €12.50: Not started yet" in await buyer.steps()
    buyer.network.documents.clear()
    await buyer.has_step("Refund of €12.50", "Refunded to your card")


async def test_an_outage_of_the_provider_is_not_blamed_on_the_bank(buyer: Customer, shop: Shop, sku: str) -> None:
    order_id = await shop.placed(buyer.name, {sku: 1})
    order = await shop.order(buyer.name, order_id)
    buyer.network.documents[f"/orders/{order_id}"] = order | {"status": "cancelled", "reason": "provider_unavailable"}
    await buyer.go(f"orders/{order_id}")
    await buyer.says("We could not reach")
    assert "We could not reach our payment provider" in await buyer.text()


async def test_the_unfinished_order_of_an_earlier_release_is_finished_with_its_key(
    buyer: Customer, sku: str, provider: Provider
) -> None:
    body = {"items": [{"sku": sku, "quantity": 1}], "payment_token": "tok_ok", "email": "ann@shop.example"}
    product = {"sku": sku, "name": "Opera", "price_cents": 1250, "currency": "EUR"}
    order = json.dumps({"key": "0" * 32, "body": body, "context": product, "createdAt": time.time() * 1000})
    await buyer.go()
    await buyer.says("Be there")
    await buyer.page.run(f"localStorage['unfinished-order:visitor'] = {json.dumps(order)}")
    await buyer.reload()
    await buyer.says("Your order for Opera has gone through")
    await buyer.click("#intentions a")
    await buyer.has_paid_once(provider)
    assert buyer.network.posts[0].headers["Idempotency-Key"] == "0" * 32


async def test_a_rejection_in_one_tab_is_no_order_for_the_other(buyer: Customer, second: Storefront, sku: str) -> None:
    await buyer.go(f"checkout/{sku}")
    await buyer.says("Pay €12.50")
    await buyer.page.run("document.forms[0].email.value = 'a..b@shop.example'")
    await buyer.click(part("pay"))
    await buyer.says("Please check your email address")
    await second.page.click(part("pay"))
    await second.says("Your tickets are booked")


async def test_a_lost_response_is_retried_with_its_key_and_retry_after_is_honoured(
    buyer: Customer, sku: str, provider: Provider
) -> None:
    buyer.network.faults.extend(["shed", "cut"])
    await buyer.buy(sku)
    await buyer.has_paid_once(provider)
    shed, cut, _ = buyer.network.posts
    assert cut.at - shed.at >= RETRY_AFTER_SECONDS
    reads = [request for request in buyer.network.requests if request.path.startswith("GET /orders/")]
    assert {"X-Consistency-Token" in read.headers for read in reads} == {True}


async def test_an_order_keeps_its_key_through_a_401_and_an_old_one_waits_for_the_customer(
    buyer: Customer, sku: str, provider: Provider, look: Look
) -> None:
    buyer.network.faults.append("expire")
    await buyer.buy(sku)
    await buyer.says("Ordering is not available")
    await buyer.go()
    await buyer.says("needs a new login")
    await buyer.page.preload(AN_HOUR_LATER)
    await buyer.reload()
    await buyer.says("we do not know whether it was placed")
    await buyer.click("#intentions a")
    await buyer.says("We do not know whether this order was placed", sku)
    await look("unknown")
    assert len(buyer.network.posts) == 1
    await buyer.click(part("retry"))
    await buyer.has_paid_once(provider)


async def test_the_page_loads_and_keeps_an_order_while_the_order_service_is_killed(
    buyer: Customer, sku: str, stack: NativeStack, provider: Provider, look: Look
) -> None:
    await buyer.go(f"checkout/{sku}")
    await buyer.says("Pay €12.50")
    async with killed(stack, "order"):
        await buyer.click(part("pay"))
        await buyer.reload()
        await buyer.says("The shop is not responding", "you will be charged only once")
        await look("outage")
    await buyer.has_paid_once(provider)
    await buyer.page.until("document.querySelector('#outage').hidden")


@pytest.mark.parametrize(
    ("decision", "outcome", "ledger"),
    [("true", "Your tickets are booked", "capture"), ("false", "Your payment was declined", "decline")],
)
async def test_3_d_secure_is_confirmed_or_rejected(
    buyer: Customer, provider: Provider, look: Look, *, decision: str, outcome: str, ledger: str
) -> None:
    await buyer.buy("festival-day", "tok_3ds")
    order_id = await buyer.order_id()
    await buyer.says("Your bank asks you to confirm", "Festival")
    await look("bank")
    await buyer.page.open(await buyer.page.run(f"document.querySelector('{part('bank')}').href"))
    await buyer.click(f"button[value={decision}]")
    await buyer.says("return to the shop")
    await buyer.go(f"orders/{order_id}")
    await buyer.says(outcome)
    assert await provider.ledger(order_id) == [ledger]


async def test_stock_is_live_and_a_rejected_order_can_be_changed(buyer: Customer, shop: Shop, look: Look) -> None:
    sku = await shop.stock_up(1)
    await buyer.go(f"checkout/{sku}")
    await buyer.says("Only 1 left")
    await shop.placed(fresh("customer"), {sku: 1})
    await buyer.says("Sold out")
    await buyer.click(part("pay"))
    await buyer.says("There are not enough tickets left")
    await look("sold-out")
    await shop.stock_up(5, sku=sku)
    await buyer.page.run("document.forms[0].email.value = 'a..b@shop.example'")
    await buyer.click(part("pay"))
    await buyer.says("Please check your email address")
    await buyer.page.run("document.forms[0].email.value = 'ab@shop.example'")
    await buyer.click(part("pay"))
    await buyer.says("Your tickets are booked")
    assert len({post.headers["Idempotency-Key"] for post in buyer.network.posts}) == 3


async def test_a_changed_price_is_charged_only_after_another_click(
    buyer: Customer, shop: Shop, sku: str, look: Look
) -> None:
    await buyer.go(f"checkout/{sku}")
    await buyer.says("Pay €12.50")
    await shop.stock_up(price_cents=2500, sku=sku)
    await buyer.click(part("pay"), times=2)
    await buyer.says("your total is now €25.00, not €12.50", "Pay €25.00")
    await buyer.page.until("document.forms[0].dataset.state == 'editing'")
    await look("repriced")
    assert (await shop.stock(sku))["available"] == 1000
    await buyer.click(part("pay"))
    await buyer.says("Your tickets are booked", "€25.00")


async def test_a_withdrawn_product_is_not_sold_and_its_cancelled_order_keeps_its_name(
    buyer: Customer, shop: Shop, look: Look
) -> None:
    sku = fresh("sku")
    await shop.put_product(sku, {"name": "Opera", "price_cents": 5000, "stocked": 20})
    order_id = await shop.placed(buyer.name, {sku: 1})
    await buyer.go(f"checkout/{sku}")
    await buyer.says("Pay €50.00")
    await shop.ask("POST", f"/products/{sku}/withdraw", customer="admin")
    await buyer.click(part("pay"))
    await buyer.says("This event is no longer on sale")
    await look("withdrawn")
    await shop.ask("POST", f"/orders/staff/{order_id}/cancel", customer="admin")
    await buyer.go(f"orders/{order_id}")
    await buyer.says("We have cancelled your order", "Opera")
    await look("cancelled-by-staff")


async def test_what_a_stopped_service_knows_is_not_available(
    buyer: Customer, sku: str, stack: NativeStack, look: Look
) -> None:
    await buyer.buy(sku)
    await buyer.says("Your tickets are booked")
    await buyer.cancel()
    await buyer.says("Refund email")
    async with killed(stack, "payment"), killed(stack, "notification"):
        await buyer.reload()
        await buyer.has_step("Payment", "Not available now")
        assert (await buyer.steps())[1:] == ["Payment: Not available now", "Emails: Not available now"]
        await look("not-available")
    await buyer.has_step("Refund of €12.50", "Refunded to your card")
    await buyer.has_step("Refund email", "Sent")


async def test_a_failed_refund_is_owed_and_then_repaid_once(
    buyer: Customer, sku: str, stack: NativeStack, shop: Shop, books: Books, look: Look
) -> None:
    order_id = await shop.placed(buyer.name, {sku: 1}, token="tok_refund_fails_thrice")
    await buyer.go(f"orders/{order_id}")
    await buyer.says("Your tickets are booked")
    await buyer.cancel()
    await buyer.says("Email about the failed refund")
    await look("owed")
    owed = await buyer.text()
    await eventually(lambda: books.value("payments", "SELECT reason FROM parked WHERE subject = $1", order_id), bool)
    command = ("-m", "quicksand", "resolve-refund", str(order_id), "1250", "repaid")
    environment = os.environ | {"STACK": stack.name, "RUNTIME": "native"}
    assert await (await asyncio.create_subprocess_exec(sys.executable, *command, env=environment)).wait() == 0

    assert "we still owe you" in owed
    assert "your card" not in owed
    await buyer.has_step("Refund of €12.50", "Repaid directly, not to your card")
    await buyer.has_step("Email about the repayment", "Sent")
    assert [step for step in await buyer.steps() if step.startswith("Refund")] == [
        "Refund of €12.50: Repaid directly, not to your card"
    ]
    await look("repaid")


async def test_a_partial_refund_by_hand_is_shown(buyer: Customer, sku: str, provider: Provider, look: Look) -> None:
    await buyer.buy(sku)
    await buyer.says("Your tickets are booked")
    await provider.refund_by_hand(await buyer.order_id(), 500)
    await buyer.has_step("Refund of €5.00", "Refunded to your card")
    await buyer.says("Your tickets are booked")
    await look("partly-refunded")


async def test_no_card_was_tried_for_an_order_that_expired_while_payment_was_down(
    buyer: Customer, sku: str, stack: NativeStack, provider: Provider, look: Look
) -> None:
    async with killed(stack, "payment"):
        await buyer.buy(sku)
        await buyer.says("Your order has expired")
    await buyer.has_step("Payment", "No card was tried")
    assert await provider.asked(await buyer.order_id()) == []
    await look("expired")


async def test_the_quota_is_explained(buyer: Customer, stack: NativeStack, shop: Shop, sku: str, look: Look) -> None:
    with stack.configured("order", {"QS_MAX_UNPAID_UNITS": "2"}):
        await shop.opened()
        await shop.placed(buyer.name, {sku: 2}, token="tok_3ds")
        await buyer.buy(sku)
        await buyer.says("You can reserve at most 2 at a time", "your unpaid orders")
        await look("quota")


async def test_production_on_the_simulator_says_so(buyer: Customer, shop: Shop, look: Look) -> None:
    settings = (await shop.ask("GET", "/shop/settings.json")).json()
    buyer.network.documents["/shop/settings.json"] = settings | {"environment": "production"}
    await buyer.go()
    await buyer.says("Payments are simulated", "available")
    await look("simulated")


async def test_lists_have_pages_and_amounts_have_the_decimals_of_their_currency(buyer: Customer, shop: Shop) -> None:
    sku = fresh("sku")
    await shop.put_product(sku, {"name": "Opera", "price_cents": 5000, "currency": "JPY", "stocked": 20})
    for _ in range(11):
        await shop.placed(buyer.name, {sku: 1})
    await buyer.go("orders")
    await buyer.says("¥5,000")
    await buyer.click(part("more"), times=2)
    await buyer.page.until(f"document.querySelector('{part('more')}').hidden")
    assert await buyer.page.run("document.querySelectorAll('.orders li').length") == 11


@pytest.mark.parametrize("place", ["/nothing", "#/nothing", "#/orders/1", "#/checkout/nothing", f"#/orders/{'0' * 32}"])
async def test_a_wrong_address_gets_a_page(buyer: Customer, place: str) -> None:
    await buyer.page.open(buyer.url + place)
    await buyer.says("We could not find that")
    await buyer.audit()


async def test_markup_in_a_name_stays_text_and_axe_finds_nothing(buyer: Customer) -> None:
    await storefront.audit_every_view_of_a_product_named_like_markup(buyer)


async def test_the_browser_keeps_no_address_and_no_card_of_a_finished_order(
    page: Page, stack: NativeStack, shop: Shop
) -> None:
    await shop.opened()
    visitor = Storefront(page, stack.url("edge"))
    await visitor.go()
    await visitor.buy("concert-floor", "tok_ok")
    order_id = await visitor.order_id()
    await visitor.says("Your tickets are booked")
    await visitor.cancel()
    await visitor.says("Your order is cancelled", "visitor@shop.example")
    stored = await eventually(lambda: page.run(STORED), lambda text: text.count('"done"') == 2)
    assert [each for each in (str(order_id), "visitor@shop.example", "tok_ok") if each in stored] == [str(order_id)]


async def test_the_browser_keeps_no_address_and_no_card_of_a_rejected_order(buyer: Customer, shop: Shop) -> None:
    sku = await shop.stock_up(0)
    await buyer.go(f"checkout/{sku}")
    await buyer.says("Sold out")
    await buyer.page.run("document.forms[0].email.value = 'ann@home.example'")
    await buyer.click(part("pay"))
    await buyer.says("There are not enough tickets left")
    stored = await buyer.page.run(STORED) + await buyer.page.run("JSON.stringify(history.state)")
    assert [each for each in ("rejected", "ann@home.example", "tok_ok") if each in stored] == ["rejected"]
    assert await buyer.page.run("document.forms[0].email.value") == "ann@home.example"

    await shop.stock_up(1, sku=sku)
    await buyer.reload()
    await buyer.says("There are not enough tickets left")
    await buyer.page.run("document.forms[0].email.value = 'ann@home.example'")
    await buyer.click(part("pay"))
    await buyer.says("Your tickets are booked", "ann@home.example")
