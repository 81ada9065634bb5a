"""Test tokens, which select how a card behaves. Any other payment token is declined as `invalid_token`."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

TOK_SLOW = "tok_slow"
TOK_DOWN_ONCE = "tok_down_once"
TOK_ANSWER_LOST = "tok_answer_lost"
TOK_HANGS = "tok_hangs"
TOK_REJECTED = "tok_rejected"
TOK_3DS = "tok_3ds"
TOK_SLOW_REFUND = "tok_slow_refund"
TOK_REFUND_FAILS_ONCE = "tok_refund_fails_once"
TOK_REFUND_FAILS_THRICE = "tok_refund_fails_thrice"
TOK_DECLINED_LATER = "tok_declined_later"
TOK_3DS_LATER = "tok_3ds_later"
TOK_HOLD_EXPIRES = "tok_hold_expires"
SLOW_SECONDS = 3.0  # longer than the payment service's timeout of 2 s
HANG_SECONDS = 10.0
REFUND_SECONDS = 2.0
HOLD_SECONDS, SHORT_HOLD_SECONDS = 7 * 24 * 3600.0, 2.0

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
    TOK_REFUND_FAILS_THRICE: None,
    TOK_DECLINED_LATER: None,
    TOK_3DS_LATER: None,
    TOK_HOLD_EXPIRES: None,
}
# Maps a test token to the token whose behaviour its card has once saved. Other saved cards can be charged.
ONCE_SAVED = {TOK_DECLINED_LATER: "tok_insufficient_funds", TOK_3DS_LATER: TOK_3DS, TOK_HOLD_EXPIRES: TOK_HOLD_EXPIRES}
SAVED_CARD = re.compile(r"card_\w+\.(tok_\w+)")


@dataclass(frozen=True, slots=True)
class SlowRefund:
    """A refund that stays pending for `seconds`. With `fails`, the first `times` attempts at it then fail."""

    seconds: float = REFUND_SECONDS
    fails: bool = False
    times: int = 1

    def fails_after(self, failures: int) -> bool:
        """Whether the attempt that follows this many failed ones will fail."""
        return self.fails and failures < self.times


SLOW_REFUNDS: Mapping[str, SlowRefund] = {
    TOK_SLOW_REFUND: SlowRefund(),
    TOK_REFUND_FAILS_ONCE: SlowRefund(fails=True),
    TOK_REFUND_FAILS_THRICE: SlowRefund(fails=True, times=3),
}
# A charge stores these tokens, because they affect its later steps.
STORED_WITH_CHARGE = frozenset({TOK_3DS, TOK_HOLD_EXPIRES, *SLOW_REFUNDS})


def decline_reason(payment_token: str) -> str | None:
    """Return why the card is declined, or None if it is accepted."""
    return DECLINE_REASONS.get(payment_token, "invalid_token")


def hold_seconds(payment_token: str | None) -> float:
    return SHORT_HOLD_SECONDS if payment_token == TOK_HOLD_EXPIRES else HOLD_SECONDS


def save(payment_token: str, charge_id: str) -> str:
    """Return a token for the saved card. Its suffix is the test token that applies to later charges."""
    later = payment_token if payment_token in SLOW_REFUNDS else ONCE_SAVED.get(payment_token, "tok_ok")
    return f"card_{charge_id.removeprefix('ch_')}.{later}"


def token_of_saved_card(saved_card: str) -> str:
    """Return the test token in a saved card's token, or "" for any other token."""
    return found[1] if (found := SAVED_CARD.fullmatch(saved_card)) else ""
