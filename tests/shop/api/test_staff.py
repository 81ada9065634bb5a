"""The staff's tasks through the edge: a withdrawal reaches every cache, and a cancellation refunds."""

from outside.provider import Provider
from outside.shop import NO_TOKEN, Shop, email_of, fresh
from outside.waiting import eventually
from quicksand.runtimes.native import NativeStack


async def test_a_withdrawal_reaches_every_cache(shop: Shop, customer: str) -> None:
    cursor = fresh("sku")
    sku = await shop.stock_up(sku=f"{cursor}a")

    async def on_sale(**options: object) -> list[bool]:
        product = await shop.ask("GET", f"/products/{sku}", **options)
        page = await shop.ask("GET", f"/products?cursor={cursor}", **options)
        return [product.status == 200 and "withdrawn" not in product.json(), sku in page.text]

    await eventually(lambda: on_sale(headers=NO_TOKEN), all)
    assert (await shop.ask("POST", f"/products/{sku}/withdraw", customer="admin")).status == 200
    assert (await shop.place(customer, {sku: 1})).json()["reason"] == "withdrawn"
    assert await on_sale() == [False, False]
    await eventually(lambda: on_sale(headers=NO_TOKEN), lambda found: not any(found))


async def test_staff_find_and_refund_an_order(
    shop: Shop, customer: str, sku: str, provider: Provider, stack: NativeStack
) -> None:
    order_id = await shop.placed(customer, {sku: 1})
    await shop.ended(customer, order_id)
    found = await shop.ask("POST", "/orders/staff/search", customer="admin", body={"email": email_of(customer)})
    assert [order["id"] for order in found.json()["orders"]] == [str(order_id)]

    cancelled = await shop.ask("POST", f"/orders/staff/{order_id}/cancel", customer="admin")
    assert cancelled.json()["cancelled_by"] == "admin"
    await shop.payment_is(customer, order_id, "refunded")
    assert await provider.ledger(order_id) == ["capture", "refund"]
    assert "cancelled_by" not in await shop.order(customer, order_id)
    logs = "".join(stack.layout.log(name).read_text() for name in ("edge", *stack.instances("order")))
    assert "staff searched for orders" in logs
    assert email_of(customer) not in logs
