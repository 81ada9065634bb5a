"""What a user does in a browser, on any runtime."""

import json

import pytest

from outside.shop import email_of, fresh
from outside.waiting import eventually
from web_pages.chromium import chromium


def order_of(sku):
    return {"items": [{"sku": sku, "quantity": 1}], "payment_token": "tok_ok", "email": email_of(fresh("user"))}


async def log_in(browser, button, user):
    await browser.click(button)
    await browser.page.until("document.querySelector('[name=user]')")
    await browser.page.run(f"document.forms[0].user.value = '{user}'")
    await browser.click("#log-in")
    await browser.says("Log out", user)


async def order_from_another_origin(origins, sku, shop, tmp_path):
    """Log in and order from the first origin. The second one cannot read the order."""
    user = f"auth0|{'x' * 249}"  # as long as a subject may be

    async with chromium(tmp_path) as page:

        def call(*arguments):
            return page.run(f"call(...{json.dumps(arguments)})")

        await page.open(origins[0])
        await page.click("#begin")
        await page.until("document.querySelector('#log-in')")
        await page.run(f"document.forms[0].user.value = {json.dumps(user)}")
        await page.click("#log-in")
        await page.until("window.tokens")

        placed = await call("POST", "/orders", {"Idempotency-Key": fresh("key")}, order_of(sku))
        assert placed["status"] == 202, placed
        location, position = (placed["headers"][name] for name in ("location", "x-consistency-token"))
        read = await eventually(
            lambda: call("GET", location, {"X-Consistency-Token": position}),
            lambda read: read["body"]["status"] != "pending",
        )
        assert read["body"]["status"] == "confirmed"
        forbidden = await call("PUT", f"/products/{sku}", {}, {"name": "Mine", "price_cents": 1, "stocked": 1})
        assert forbidden["status"] == 403
        assert "insufficient_scope" in forbidden["headers"]["www-authenticate"]
        assert (await call("POST", "/orders", {}, "x" * 70_000))["status"] == 413  # the edge's own
        assert (await call("GET", "/products", {}))["status"] == 200
        tokens = await page.run("window.tokens")

        await page.open(origins[1])
        await page.until(f"location.origin === '{origins[1]}' && window.call")
        await page.run(f"window.tokens = {json.dumps(tokens)}")
        with pytest.raises(AssertionError, match="Failed to fetch"):
            await call("GET", location, {})

    assert (await shop.ask("GET", location, customer=user)).status == 200  # the stack's key works beside the issuer
    assert (await shop.ask("GET", location, customer=user[:-1])).status == 404
