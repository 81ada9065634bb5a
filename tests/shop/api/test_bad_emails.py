"""Mail addresses: what cannot be mailed is refused when the order is placed, not found out when it is too late."""

import json
from uuid import UUID

import pytest

from outside.books import Books
from outside.http import Answer
from outside.mailbox import Mailbox, message_id
from outside.refusals import assert_refused, nothing_written
from outside.shop import Shop, fresh

REFUSED = {  # an address, and what the sentence about it says
    "": "is empty",
    "somebody": "must be one mail address, as in name@shop.example",
    "@customers.example": "has nothing before the @",
    "somebody@": "has nothing after the @",
    "some@body@customers.example": "has more than one @",
    "some body@customers.example": "SPACE (U+0020) at character 5",
    "some\u00a0body@customers.example": "NO-BREAK SPACE (U+00A0) at character 5",
    "somebody@customers. example": "the part after the @ is not a domain name: it has SPACE (U+0020) at character 20",
    "somebody@customers.example\r\nBcc: victim@customers.example": "has more than one @",
    "somebody\r\nBcc: victim@customers.example": "U+000D at character 9",
    "Somebody <somebody@customers.example>": "must be the address alone",
    "somebody@customers.example,victim@customers.example": "must be one mail address, not several",
    "some\0body@customers.example": "U+0000 at character 5",
    "some\x7fbody@customers.example": "U+007F at character 5",
    "\ud800@customers.example": "U+D800 at character 1",
    "a(b)@customers.example": '"(" (LEFT PARENTHESIS) at character 2',
    "a..b@docomo.ne.jp": "has two dots in a row: phone networks gave out such addresses, but RFC 5321 forbids them, and"
    ' many mail servers refuse them; use another one, or write this one as "a..b"@docomo.ne.jp',
    "a.@docomo.ne.jp": "has a dot before the @: phone networks gave out such addresses",
    ".a@docomo.ne.jp": "has a dot at its beginning: phone networks gave out such addresses",
    "j\u00fcrgen@customers.example": 'must be written in ASCII, without "\u00fc" (LATIN SMALL LETTER U WITH DIAERESIS)',
    "=?utf-8?q?a?=@customers.example": "which mail programs read as other text",
    "somebody@\u0301\u200b.example": "COMBINING ACUTE ACCENT (U+0301) at character 10",
    "somebody@my_shop.example": '"_" (LOW LINE) at character 12',
    "somebody@customers..example": "it has a dot too many",
    "somebody@-.example": "none of its parts can begin or end with a hyphen",
    "somebody@" + "\u00fc" * 100 + ".example": "none of its parts can have more than 63 characters",
    "somebody@[192.0.2.1]": "not a network address",
    "s" * 255 + "@customers.example": "at most 254 characters",
}
ORDINARY = [
    "a+b@customers.example",
    "o'hara@customers.example",
    "a.b.c@sub.customers.example",
    "a=b@customers.example",
    "prvs=0123=a?b/c@customers.example",
    "{a}|b~!#$%&*^_`-@customers.example",
    "a@localhost",
    '"a..b"@docomo.ne.jp',
    '"a."@docomo.ne.jp',
    '"a b, \\"c\\" <d@e>"@customers.example',
]
TYPED = {  # as the customer writes it, and as it is mailed to
    "me@shop.example ": "me@shop.example",
    "\u00a0me@shop.example\r\n": "me@shop.example",
    "\u202ame@shop.example\u202c": "me@shop.example",
    "m\u200be@shop.example.": "me@shop.example",
    "\uff4d\uff45\uff20\uff53\uff48\uff4f\uff50\uff0e\uff45\uff58\uff41\uff4d\uff50\uff4c\uff45": "me@shop.example",
    "me\uff20shop\u3002example": "me@shop.example",
    "o\u2019hara@customers.example": "o'hara@customers.example",
    "\u201ca..c\u201d@docomo.ne.jp": '"a..c"@docomo.ne.jp',
    '"ann"@customers.example': "ann@customers.example",
    "a@m\u00fcller.example": "a@xn--mller-kva.example",
    "a@fa\u00df.example": "a@xn--fa-hia.example",
    "a@\u4f8b\u3048.\u30c6\u30b9\u30c8": "a@xn--r8jz45g.xn--zckzah",
    "a@\u0646\u0627\u0645\u0647\u200c\u0627\u06cc.example": "a@xn--mgba3gch31f060k.example",
}


async def order(shop: Shop, customer: str, sku: str, email: str) -> Answer:
    """An order with this address."""
    body = {"items": [{"sku": sku, "quantity": 1}], "payment_token": "tok_ok", "email": email}
    headers = {"Idempotency-Key": fresh("key")}
    return await shop.ask("POST", "/orders", customer=customer, body=json.dumps(body).encode(), headers=headers)


@pytest.mark.parametrize("email", REFUSED, ids=ascii)
async def test_what_is_no_mail_address_is_refused_with_the_reason(
    email: str, shop: Shop, books: Books, customer: str, sku: str
) -> None:
    async with nothing_written(books, shop, customer, sku):
        answer = await order(shop, customer, sku, email)

    assert_refused(answer, 422, "email", REFUSED[email])


async def test_an_address_is_stored_as_it_is_meant_and_its_mail_goes_there_and_nowhere_else(
    shop: Shop, books: Books, mailbox: Mailbox, customer: str, sku: str
) -> None:
    meant = dict(zip(ORDINARY, ORDINARY, strict=True)) | TYPED
    answers = {email: await order(shop, customer, sku, email) for email in meant}

    assert {email: answer.text for email, answer in answers.items() if answer.status != 202} == {}
    for email, answer in answers.items():
        order_id = UUID(answer.json()["id"])
        assert (await shop.order(customer, order_id))["email"] == meant[email]
        await books.settled(order_id)
        assert await mailbox.recipients(message_id(order_id, "order_confirmed")) == {meant[email]}
