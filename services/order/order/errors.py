"""The errors that reject a new order. Each becomes a problem document with its `status`."""

from typing import Any

from chassis.data import DomainError
from chassis.values import amount

REASONS = (
    *("unknown_product", "mixed_currencies", "too_expensive"),
    *("out_of_stock", "withdrawn", "price_changed", "quota_exceeded"),
)


class OrderRejectedError(DomainError):
    """The order is rejected. `reason` is one of `REASONS`, and appears in the response and in metrics."""

    status = 422

    def __init__(self, reason: str, detail: str, **members: Any) -> None:
        super().__init__(detail, reason=reason, **members)
        self.reason = reason


class OutOfStockError(OrderRejectedError):
    """There is not enough of some products."""

    status = 409

    def __init__(self, skus: list[str]) -> None:
        super().__init__("out_of_stock", f"not enough stock of {', '.join(skus)}", products=skus)


class WithdrawnError(OrderRejectedError):
    """Some products are no longer on sale."""

    status = 409

    def __init__(self, skus: list[str]) -> None:
        super().__init__("withdrawn", f"items: no longer on sale: {', '.join(skus)}", products=skus)


class PriceChangedError(OrderRejectedError):
    """The total differs from what the customer expects. The response has the current total."""

    status = 409

    def __init__(self, total_cents: int, currency: str) -> None:
        detail = f"expected: the total is now {amount(total_cents, currency)}; to accept it, order again with that"
        super().__init__("price_changed", detail, total_cents=total_cents, currency=currency)


class QuotaExceededError(OrderRejectedError):
    """With this order, the customer would hold too many unpaid units."""

    status = 409

    def __init__(self, limit: int, unpaid: int) -> None:
        advice = f"your pending orders hold {unpaid}: pay or cancel them, or order less" if unpaid else "order less"
        detail = f"items: the limit of unpaid units is {limit}; {advice}"
        super().__init__("quota_exceeded", detail, max_unpaid_units=limit, unpaid_units=unpaid)
