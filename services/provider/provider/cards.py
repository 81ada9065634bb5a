"""Test tokens: what the card behind a payment token does. Any other token is declined as `invalid_token`."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

TOK_SLOW = "tok_slow"
TOK_DOWN_ONCE = "tok_down_once"
TOK_ANSWER_LOST = "tok_answer_lost"
TOK_HANGS = "tok_hangs"
TOK_3DS = "tok_3ds"
TOK_SLOW_REFUND = "tok_slow_refund"
TOK_REFUND_FAILS_ONCE = "tok_refund_fails_once"
TOK_DECLINED_LATER = "tok_declined_later"
TOK_3DS_LATER = "tok_3ds_later"
SLOW_SECONDS = 3.0  # longer than the 2 s a caller waits
HANG_SECONDS = 10.0
REFUND_SECONDS = 2.0

DECLINE_REASONS: Mapping[str, str | None] = {
    "tok_ok": None,
    "tok_declined": "card_declined",
    "tok_insufficient_funds": "insufficient_funds",
    "tok_expired_card": "expired_card",
    TOK_SLOW: None,
    TOK_DOWN_ONCE: None,
    TOK_ANSWER_LOST: None,
    TOK_3DS: None,
    TOK_SLOW_REFUND: None,
    TOK_REFUND_FAILS_ONCE: None,
    TOK_DECLINED_LATER: None,
    TOK_3DS_LATER: None,
}
# The token that a card behaves like once it is saved. Any other saved card pays.
ONCE_SAVED = {TOK_DECLINED_LATER: "tok_insufficient_funds", TOK_3DS_LATER: TOK_3DS}
SAVED_CARD = re.compile(r"card_\w+\.(tok_\w+)")


@dataclass(frozen=True, slots=True)
class SlowRefund:
    """A refund that is pending for a time. `fails` applies only to the first refund of a charge."""

    seconds: float = REFUND_SECONDS
    fails: bool = False


SLOW_REFUNDS: Mapping[str, SlowRefund] = {TOK_SLOW_REFUND: SlowRefund(), TOK_REFUND_FAILS_ONCE: SlowRefund(fails=True)}
REMEMBERED = frozenset({TOK_3DS, *SLOW_REFUNDS})  # these act after the charge was made, so the charge keeps them


def decline_reason(payment_token: str) -> str | None:
    """Why the card does not pay; None when it does."""
    return DECLINE_REASONS.get(payment_token, "invalid_token")


def save(payment_token: str, charge_id: str) -> str:
    """The token of the card that this charge saves. It names the test token that the card then behaves like."""
    later = payment_token if payment_token in SLOW_REFUNDS else ONCE_SAVED.get(payment_token, "tok_ok")
    return f"card_{charge_id.removeprefix('ch_')}.{later}"


def behind(saved_card: str) -> str:
    """The test token of a saved card. Empty for any other token."""
    return found[1] if (found := SAVED_CARD.fullmatch(saved_card)) else ""
