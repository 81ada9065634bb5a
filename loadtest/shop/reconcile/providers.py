"""The released name of `payment_ops.providers`."""

from payment_ops.providers import Providers

__all__ = ["Providers"]
