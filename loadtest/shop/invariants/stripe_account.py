"""Notes in the results what `verify` cannot check at Stripe. `payment_ops.stripe_account` reads its ledger."""

from dataclasses import replace

from payment_ops.stripe_account import KEY, StripeAccount, account_of
from quicksand.verify.report import Result

__all__ = ["KEY", "StripeAccount", "account_of", "with_stripe_remark"]

# By invariant, the checks that need the simulator's request log or its list of charges.
UNCHECKED = {
    "money": "stored ids, and what a payment waits for",
    "endings": "whether it had failed, or responded in time",
    "charges": "it has no request log to read",
    "statements": "whether the bank had asked for 3-D Secure",
}


def with_stripe_remark(result: Result) -> Result:
    """Add a remark to the result on what was not checked."""
    if result.name not in UNCHECKED:
        return result
    return replace(result, asked=result.name != "charges", remark=f"not checked at Stripe: {UNCHECKED[result.name]}")
