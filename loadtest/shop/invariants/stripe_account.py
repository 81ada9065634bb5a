"""What `verify` cannot check at Stripe. The account's ledger is read by `payment_ops.stripe_account`."""

from dataclasses import replace

from payment_ops.stripe_account import KEY, StripeAccount, account_of
from quicksand.verify.report import Result

__all__ = ["KEY", "StripeAccount", "account_of", "qualified"]

# By invariant, what needs the simulator's request log or its list of charges.
UNCHECKED = {
    "money": "stored ids, and what a payment waits for",
    "endings": "whether it had failed, or responded in time",
    "charges": "it has no request log to read",
    "statements": "whether the bank had asked for 3-D Secure",
}


def qualified(result: Result) -> Result:
    """The result, with a remark on what was not checked."""
    if result.name not in UNCHECKED:
        return result
    return replace(result, asked=result.name != "charges", remark=f"not checked at Stripe: {UNCHECKED[result.name]}")
