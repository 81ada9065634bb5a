"""The expected total, withdrawn products, the quota's response, and the staff's routes."""

import hashlib
import json
from functools import partial

import pytest
from fastapi import APIRouter
from sqlalchemy import text
from structlog.testing import capture_logs

from chassis.testing import call, deliver, uuid7
from order import api, products, staff
from order.events import PaymentActionRequired, PaymentCaptured
from order.handlers import consumer
from order.settings import Settings

PRODUCT = {"name": "Ticket", "price_cents": 4500, "stocked": 10}
ORDER = {"items": [{"sku": "t", "quantity": 2}], "payment_token": "tok_ok", "email": "Ann@shop.example"}
EXPECTED = {"total_cents": 9000, "currency": "EUR"}
ROUTER = APIRouter(routes=[*products.router.routes, *staff.router.routes])


@pytest.fixture
async def admin(transaction):
    admin = partial(call, transaction, ROUTER, caller="sam", scope="admin")
    await admin("PUT", "/products/t", json=PRODUCT)
    return admin


@pytest.fixture
def place(transaction, admin):
    async def place(key=None, quota=0, **body):
        options = {"provide": [Settings.model_construct(max_unpaid_units=quota)], "json": ORDER | body}
        headers = {"Idempotency-Key": key} if key else {}
        return await call(transaction, api.router, "POST", "/orders", caller="ann", headers=headers, **options)

    return place


async def catalogue(admin):
    return [product["sku"] for product in (await admin("GET", "/products")).json["products"]]


@pytest.mark.parametrize(("cents", "currency"), [(9000, "EUR"), (100, "EUR"), (4500, "USD")])
async def test_wrong_expected_total_is_rejected_but_a_retry_is_replayed(admin, place, cents, currency):
    first = await place("first", expected=EXPECTED)
    await admin("PUT", "/products/t", json=PRODUCT | {"price_cents": cents, "currency": currency})
    retried = await place("first", expected=EXPECTED)
    assert (first.status, retried.json) == (202, first.json)

    rejected = await place("second", expected=EXPECTED)
    now = {"total_cents": 2 * cents, "currency": currency}
    assert (rejected.status, rejected.emitted) == (409, [])
    assert rejected.json.items() >= {"reason": "price_changed", **now}.items()
    assert (await admin("GET", "/products/t/stock")).json["reserved"] == 2

    corrected = await place("second", expected=now)
    assert corrected.status == 202


async def test_request_hash_without_an_expected_total_matches_earlier_releases(transaction, place):
    await place()
    stored = b"/orders\0" + json.dumps(ORDER, sort_keys=True, separators=(",", ":")).encode()
    assert (
        await transaction.scalar(text("SELECT request_hash FROM idempotency WHERE route = 'POST /orders'"))
        == hashlib.sha256(stored).digest()
    )


async def test_quota_rejection_names_the_limit(place):
    await place(quota=3)
    rejected = await place(quota=3)
    assert rejected.json.items() >= {"status": 409, "max_unpaid_units": 3, "unpaid_units": 2}.items()


async def test_a_withdrawn_product_is_off_sale_until_it_is_put_again(transaction, admin, place):
    earlier = await place()
    withdrawn = await admin("POST", "/products/t/withdraw")
    rejected = await place()
    await deliver(transaction, consumer, PaymentCaptured(subject=earlier.json["id"]))
    assert withdrawn.json["withdrawn"]
    assert rejected.json["reason"] == "withdrawn"
    assert await catalogue(admin) == []
    assert (await admin("GET", "/products/t/stock")).json["sold"] == 2

    restored = await admin("PUT", "/products/t", json=PRODUCT)
    accepted = await place()
    assert "withdrawn" not in restored.json
    assert accepted.status == 202
    assert await catalogue(admin) == ["t"]


async def test_an_unknown_product_cannot_be_withdrawn(admin):
    response = await admin("POST", "/products/nothing/withdraw")
    assert response.status == 404


async def test_the_catalogue_omits_test_products_and_no_others(transaction, admin):
    await transaction.execute(
        text("""
            INSERT INTO products SELECT *, 'EUR', 1 FROM (VALUES
                ('qs-test-a', 'Any', 1), ('load-0', 'Load test load-0', 1000), ('drill', 'Load test drill', 1000),
                ('bench-0', 'Bench', 1000), ('bench-reads', 'Bench', 1000), ('contrast-0a1b2c3d-7', 'Bench', 1000),
                ('k6-m1x-7', 'Ticket from k6', 1800), ('room-concert', 'Concert', 2500),
                ('bench-1', 'Bench', 19900), ('load-1', 'Firewood', 1000), ('room-theatre', 'Hamlet', 3500)
            ) AS product
        """)
    )
    assert await catalogue(admin) == ["bench-1", "load-1", "room-theatre", "t"]


async def test_staff_find_orders_by_any_spelling_of_the_address_which_is_not_logged(admin, place):
    ids = [(await place(email=f"{name}@müller.example")).json["id"] for name in ("Ann", "joann", "ann")]
    search = {"email": " ANN@Müller.example", "limit": 1}
    with capture_logs() as logs:
        first = (await admin("POST", "/orders/staff/search", json=search)).json
        last = (await admin("POST", "/orders/staff/search", json=search | {"cursor": first["cursor"]})).json
        assert (await admin("POST", "/orders/staff/search", json={"email": "a..b@müller.example"})).status == 422
    assert ([order["id"] for order in first["orders"] + last["orders"]], last["cursor"]) == ([ids[2], ids[0]], None)
    assert "'sam'" in str(logs)
    assert "example" not in str(logs)


async def test_staff_cannot_see_how_to_confirm_a_payment(transaction, admin, place):
    id_ = (await place()).json["id"]
    await deliver(transaction, consumer, PaymentActionRequired(subject=id_, url="u", client_secret="s", ttl_seconds=9))
    found = (await admin("GET", f"/orders/staff/{id_}")).json
    assert (found["customer"], "action" in found) == ("ann", False)


async def test_the_first_member_of_staff_to_cancel_is_recorded(admin, place):
    path = f"/orders/staff/{(await place()).json['id']}/cancel"
    first = await admin("POST", path)
    second = await admin("POST", path, caller="tom")
    assert [each.event.reason for each in first.emitted + second.emitted] == ["staff_request"]
    assert second.json["cancelled_by"] == "sam"
    assert (await admin("POST", f"/orders/staff/{uuid7()}/cancel")).status == 404
