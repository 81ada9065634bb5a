"""Orders whose payments wait for the customer or for a refund. Formats 1 to 3 have none."""

import json
from urllib.parse import urlsplit
from urllib.request import Request, urlopen

from quicksand.runtimes.native import NativeStack
from released.orders import LIMIT_SECONDS, Customer, until

REFUND_DELAY_MS = 60_000  # the simulator's limit; it is frozen before that
ENDS = {  # like those of orders.py, after `confirm_at_the_bank(stack, "authenticating")`
    "authenticated|confirmed|",
    "authenticating|confirmed|",
    "awaiting-refund|cancelled|customer_request",
}


def leave_payments(stack: NativeStack, customer: Customer) -> None:
    """One payment that a webhook has completed, one that waits for 3-D Secure, and one whose refund is pending."""
    customer.place("authenticated", "tok_3ds")
    customer.place("authenticating", "tok_3ds")
    customer.place("awaiting-refund")
    until(stack, "order", "SELECT count(*) FROM orders WHERE action IS NOT NULL", "2")
    confirm_at_the_bank(stack, "authenticated")
    until(stack, "order", "SELECT count(*) FROM orders WHERE status = 'pending'", "1")
    _ask_provider(stack, "PUT", "/faults", {"refund_delay_ms": REFUND_DELAY_MS})
    customer.cancel("awaiting-refund")
    until(stack, "payment", "SELECT count(*) FROM payments WHERE status = 'refund_pending'", "1")
    _ask_provider(stack, "PUT", "/faults", {})


def confirm_at_the_bank(stack: NativeStack, customer: str) -> None:
    """At the path that this customer's order has stored. Its port may be another stack's."""
    url = stack.sql(f"SELECT action ->> 'url' FROM orders WHERE customer = '{customer}'", "orders").strip()  # noqa: S608
    _ask_provider(stack, "POST", urlsplit(url).path, {"confirmed": True})


def _ask_provider(stack: NativeStack, method: str, path: str, body: object) -> None:
    url, headers = f"{stack.url('provider')}{path}", {"Content-Type": "application/json"}
    request = Request(url, json.dumps(body).encode(), headers, method=method)  # noqa: S310  our own
    urlopen(request, timeout=LIMIT_SECONDS).close()  # noqa: S310  likewise
