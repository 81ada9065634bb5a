"""Values as people type and paste them are the values that they mean: in a path, in a query and in a body."""

from urllib.parse import quote
from uuid import UUID

import pytest

from outside.books import Books
from outside.mailbox import Mailbox
from outside.provider import Provider
from outside.shop import Shop, fresh


def wide(text: str) -> str:
    """In the full-width letters of a Japanese keyboard."""
    return "".join(chr(ord(character) + 0xFEE0) for character in text)


@pytest.mark.parametrize("spelling", [" {} ", "{}\u00a0", "\u200b{}\n", "wide"])
async def test_a_product_code_is_the_same_in_a_path_a_query_and_a_body(
    spelling: str, shop: Shop, customer: str, sku: str
) -> None:
    typed = wide(sku) if spelling == "wide" else spelling.format(sku)

    read = await shop.ask("GET", f"/products/{quote(typed)}")
    assert read.json()["sku"] == sku
    assert (await shop.ask("GET", f"/products/{quote(typed)}/stock")).json()["sku"] == sku
    product = {"name": "\u00a0Ticket ", "price_cents": 1250, "currency": "eur ", "stocked": 1000}
    put = await shop.ask("PUT", f"/products/{quote(typed)}", customer="admin", body=product)
    assert put.json() == {"sku": sku, "name": "Ticket", "price_cents": 1250, "currency": "EUR"}

    following = [await shop.ask("GET", f"/products?limit=1&cursor={quote(cursor)}") for cursor in (typed, sku)]
    assert following[0].json() == following[1].json()

    placed = await shop.place(customer, {typed: 1}, token="tok_ok ")
    assert placed.status == 202, placed.text
    found = await shop.ended(customer, UUID(placed.json()["id"]))
    assert (found["items"][0]["sku"], found["status"]) == (sku, "confirmed")


async def test_an_order_number_may_be_pasted_with_what_stood_around_it(shop: Shop, customer: str, sku: str) -> None:
    order_id = await shop.placed(customer, {sku: 1})
    await shop.ended(customer, order_id)

    for path in ("/orders/{}", "/orders/{}/timeline", "/payments?order_id={}", "/notifications?order_id={}"):
        answer = await shop.ask("GET", path.format(quote(f"\u00a0{order_id} ")), customer=customer)
        assert answer.status == 200, answer.text
        assert str(order_id) in answer.text or "notifications" in path
    listed = await shop.ask("GET", "/orders?status=confirmed%20", customer=customer)
    assert [order["id"] for order in listed.json()["orders"]] == [str(order_id)]


@pytest.mark.parametrize(
    ("currency", "paid", "refused"), [("JPY", "5000 JPY", "5 JPY"), ("KWD", "5.000 KWD", "0.005 KWD")]
)
async def test_a_customer_reads_the_amount_with_the_decimals_of_its_currency(
    currency: str,
    paid: str,
    refused: str,
    shop: Shop,
    mailbox: Mailbox,
    provider: Provider,
    books: Books,
    customer: str,
) -> None:
    sku = fresh("sku")
    for cents, amount, token in ((5000, paid, "tok_ok"), (5, refused, "tok_declined")):
        product = {"name": "Ticket", "price_cents": cents, "currency": currency, "stocked": 10}
        answer = await shop.ask("PUT", f"/products/{sku}", customer="admin", body=product)
        assert answer.status == 200, answer.text

        order_id = await shop.placed(customer, {sku: 1}, token=token)
        await books.settled(order_id)

        (mail,) = [mail for mail in await mailbox.mails(customer) if str(order_id) in mail.subject]
        assert f" {amount} " in mail.text
        assert {asked["amount"] for asked in await provider.asked(order_id)} == {amount}


async def test_a_request_repeated_in_another_spelling_is_the_same_request(shop: Shop, customer: str, sku: str) -> None:
    """As a form does whose customer has taken the blank away."""
    key = fresh("key")
    answers = []
    for email in ("me@shop.example ", "me@shop.example"):
        body = {"items": [{"sku": sku, "quantity": 1}], "payment_token": "tok_ok", "email": email}
        headers = {"Idempotency-Key": key}
        answers.append(await shop.ask("POST", "/orders", customer=customer, body=body, headers=headers))

    assert [answer.status for answer in answers] == [202, 202]
    assert answers[0].text == answers[1].text
