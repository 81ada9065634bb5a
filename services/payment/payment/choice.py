"""The gateway for each value of `QS_PROVIDER`."""

from payment.gateway import Gateway
from payment.provider import Provider
from payment.settings import Settings


def chosen_gateway(settings: Settings, connections: int) -> Gateway:
    """Return a new client of the configured provider. `connections` limits those to the simulator."""
    match settings.provider:
        case "simulator":
            return Provider(settings.provider_url, connections)
        case "stripe":
            from payment.stripe_gateway import StripeGateway  # noqa: PLC0415  its library costs time and memory

            return StripeGateway(settings.stripe)
