"""Chooses the gateway (the payment provider's client) according to `QS_PROVIDER`."""

from payment.gateway import Gateway
from payment.provider import Provider
from payment.settings import Settings


def chosen_gateway(settings: Settings, connections: int) -> Gateway:
    """Return a new client of the configured provider. `connections` is the pool size, and only for the simulator."""
    match settings.provider:
        case "simulator":
            return Provider(settings.provider_url, connections)
        case "stripe":
            from payment.stripe_gateway import StripeGateway  # noqa: PLC0415  the SDK costs time and memory

            return StripeGateway(settings.stripe)
