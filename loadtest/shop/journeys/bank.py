"""A virtual user's behaviour when the bank asks to confirm a payment (3-D Secure)."""

import json
from typing import Literal
from urllib.parse import urlsplit

from quicksand.base import http
from quicksand.load.session import TIMEOUT_SECONDS, Session

CARD = "tok_3ds"
THINK_SECONDS = 0.5
LATER_SECONDS = 2.0
RETRY_SECONDS, ATTEMPTS = 1.0, 60

Reaction = Literal["confirms", "rejects", "confirms, cancels", "cancels, confirms", "cancels, confirms later"]
REACTIONS: dict[Reaction, int] = {  # in percent
    "confirms": 75,
    "rejects": 10,
    "confirms, cancels": 5,
    "cancels, confirms": 5,
    "cancels, confirms later": 5,
}


def visit(user: Session, order: str, reaction: Reaction) -> None:
    """Wait until the order shows the bank's page, and react. Returns at once if the order ends without one."""
    response = user.poll("/orders/{id}", lambda found: found["status"] != "pending" or found.get("action"), id=order)
    if not (action := response.ok and response.json.get("action")):
        return
    user.wait(THINK_SECONDS)
    if reaction.startswith("cancels"):
        user.post("/orders/{id}/cancel", id=order)
    if reaction.endswith("later"):
        user.wait(LATER_SECONDS)
    for _ in range(ATTEMPTS):
        if decide(page(action["url"], user.plan.simulators["provider"]), confirmed=reaction != "rejects"):
            break
        user.wait(RETRY_SECONDS)
    if reaction.endswith("cancels"):
        user.wait(0)  # restarts the clock, so that the time at the bank is not added to the next request's latency
        user.post("/orders/{id}/cancel", id=order)


def page(url: str, provider: str) -> str:
    """Return the bank page's URL at `provider`, because the page's public URL is unreachable from a container."""
    return provider.rstrip("/") + urlsplit(url).path


def decide(url: str, *, confirmed: bool) -> bool:
    """Send the customer's decision to the bank, and wait for the response. Return False if it should be retried.

    A 4xx is final, such as the 409 for a voided charge. The bank is not under test, so its latency is not recorded.
    """
    body, headers = json.dumps({"confirmed": confirmed}).encode(), {"Content-Type": "application/json"}
    try:
        return http.request("POST", url, body=body, headers=headers, timeout_seconds=TIMEOUT_SECONDS).status < 500
    except OSError:
        return False
