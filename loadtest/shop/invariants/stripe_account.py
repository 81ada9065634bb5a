"""Notes in the results what `verify` cannot check when the provider is Stripe, and re-exports Stripe's reader."""

from dataclasses import replace

from payment_ops.stripe_account import KEY, StripeAccount, account_of
from quicksand.verify.report import Result

__all__ = ["KEY", "StripeAccount", "account_of", "with_stripe_remark"]

# By invariant: what is skipped at Stripe, because it needs the simulator's request log or list of charges.
UNCHECKED = {
    "money": "stored ids, and what a payment waits for",
    "endings": "whether it had failed, or responded in time",
    "charges": "it has no request log to read",
    "statements": "whether the bank had asked for 3-D Secure",
}


def with_stripe_remark(result: Result) -> Result:
    """Return the result with a remark that says what was not checked."""
    if result.name not in UNCHECKED:
        return result
    return replace(result, asked=result.name != "charges", remark=f"not checked at Stripe: {UNCHECKED[result.name]}")
