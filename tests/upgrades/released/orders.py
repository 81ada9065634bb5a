"""Orders in every state, on a native stack. Each release's own Python runs this, so it imports only what all have."""

import json
import sys
import time
from typing import Any
from urllib.error import URLError
from urllib.request import Request, urlopen
from uuid import uuid4

try:  # the only names that the first releases have
    from quicksand.bearer import Tokens
    from quicksand.native import Stack
except ImportError:
    from quicksand.clients.tokens import Tokens
    from quicksand.runtimes.native import NativeStack as Stack

DATABASES = {"order": "orders", "payment": "payments", "notification": "notifications"}
SOON_SECONDS = "150"
FREE_PORT = 58
WAIT_SECONDS = str(100 * 365 * 86_400)  # until an order expires: never while this is a test
LIMIT_SECONDS = 60
BUSY = """
    SELECT (SELECT count(*) FROM outbox WHERE published_at IS NULL)
         + (SELECT count(*) FROM effects WHERE done_at IS NULL)
"""
SETTINGS = {"order": {"QS_ORDER_TTL_SECONDS": WAIT_SECONDS}}
ENDS = {  # customer, status and reason, if the data is opened long after it was left
    "paid|confirmed|",
    "declined|cancelled|payment_declined",
    "unreachable|confirmed|",
    "refunded|cancelled|customer_request",
    "voided|cancelled|customer_request",
    "refunding|cancelled|customer_request",
    "parked|confirmed|",
    "charging|cancelled|provider_unavailable",
    "voiding|cancelled|customer_request",
    "unheard|confirmed|",
    "overdue|cancelled|expired",
    "unpublished|confirmed|",
}


class Customer:
    """Places orders, and cancels them. `answers` has what the shop said to each."""

    def __init__(self, stack: Stack) -> None:
        self.url = stack.url("order")
        self._tokens = Tokens.load(stack.name)
        self.placed: dict[str, dict[str, Any]] = {}

    def ask(self, method: str, path: str, customer: str, body: object = None, *, key: str = "") -> dict[str, Any]:
        """At `url`: not the edge, which lets nobody in while an older version's instance misses its broker."""
        headers = {"Content-Type": "application/json", "Idempotency-Key": key, **self._tokens.header(customer)}
        content = None if body is None else json.dumps(body).encode()
        request = Request(f"{self.url}{path}", content, headers, method=method)  # noqa: S310  our own
        with urlopen(request, timeout=LIMIT_SECONDS) as response:  # noqa: S310  likewise
            answer: dict[str, Any] = json.load(response)
        return answer

    def place(self, name: str, payment_token: str = "tok_ok", email: str = "") -> None:  # noqa: S107  a test token
        lines = [{"sku": "ticket", "quantity": 1}]
        body = {"items": lines, "payment_token": payment_token, "email": email or f"{name}@mail.example"}
        key = str(uuid4())
        answer = self.ask("POST", "/orders", name, body, key=key)
        self.placed[name] = {"customer": name, "key": key, "body": body, "id": answer["id"]}

    def cancel(self, name: str) -> None:
        self.ask("POST", f"/orders/{self.placed[name]['id']}/cancel", name)


def until(stack: Stack, service: str, query: str, wanted: str = "t") -> None:
    """Wait until this service's database answers so."""
    deadline = time.monotonic() + LIMIT_SECONDS
    while (found := stack.sql(query, DATABASES[service]).strip()) != wanted:
        if time.monotonic() > deadline:
            sys.exit(f"'{query}' is {found}, not {wanted}, after {LIMIT_SECONDS} s")
        time.sleep(0.1)


def finish_orders(stack: Stack, customer: Customer) -> None:
    """One order of each end."""
    customer.ask("PUT", "/products/ticket", "admin", {"name": "Ticket", "price_cents": 4500, "stocked": 100})
    customer.place("paid")
    customer.place("declined", "tok_declined")
    customer.place("unreachable", email="refused@mail.example")
    customer.place("refunded")
    customer.place("voided", "tok_slow")
    customer.cancel("voided")
    until(stack, "order", "SELECT status = 'confirmed' FROM orders WHERE customer = 'refunded'")
    customer.cancel("refunded")
    until(stack, "order", "SELECT count(*) FROM orders WHERE status = 'pending'", "0")
    for service in DATABASES:
        until(stack, service, BUSY, "0")


def leave_orders(stack: Stack, customer: Customer) -> None:
    """One order of each kind that is half-way, in the sequence in which the servers go."""
    customer.place("refunding")
    until(stack, "order", "SELECT status = 'confirmed' FROM orders WHERE customer = 'refunding'")
    stack.sql("ALTER TABLE payments ADD CONSTRAINT no CHECK (customer <> 'parked') NOT VALID", "payments")
    customer.place("parked")
    until(stack, "payment", "SELECT count(*) FROM parked", "1")
    stack.freeze("mailsink")
    stack.freeze("provider")
    customer.place("charging")
    customer.place("voiding")
    until(stack, "payment", "SELECT count(*) FROM effects WHERE kind = 'charge' AND done_at IS NULL", "2")
    customer.cancel("voiding")
    customer.cancel("refunding")
    until(stack, "payment", "SELECT count(*) FROM effects WHERE kind IN ('void', 'refund') AND done_at IS NULL", "2")
    until(stack, "notification", "SELECT count(*) > 1 FROM effects WHERE kind = 'mail' AND done_at IS NULL")
    stack.stop("payment")
    stack.sql("ALTER TABLE payments DROP CONSTRAINT no", "payments")  # only now, or a retry would succeed
    customer.place("unheard")
    place_overdue(stack, customer)
    until(stack, "order", "SELECT count(*) FROM outbox WHERE published_at IS NULL", "0")


def place_overdue(stack: Stack, customer: Customer) -> None:
    """An order that has expired when the data is opened again. One more instance gives it its time."""
    port = stack.ports.base + FREE_PORT
    extra = stack.start_extra("order", port, port + 1, {"QS_ORDER_TTL_SECONDS": SOON_SECONDS})
    url, customer.url = customer.url, f"http://127.0.0.1:{port}"
    while True:
        try:
            customer.place("overdue")
            break
        except URLError:
            if not extra.runs():
                sys.exit(f"the second order service ended: {extra.log} says why")
            time.sleep(0.5)
    customer.url = url
    extra.end()
