"""Incoming webhooks: a route that verifies each delivery's signature, and handles it once, in a transaction.

Describe the external system as a `Sender`, and pass `webhook_router()` to `Http`. See docs/how-to/webhooks.md.
"""

from typing import TYPE_CHECKING

from chassis.webhooks.senders import Delivery, Sender, SignatureError
from chassis.webhooks.settings import WebhookSettings
from chassis.webhooks.standard import StandardSender, sign

__all__ = ["Delivery", "Sender", "SignatureError", "StandardSender", "WebhookSettings", "sign", "webhook_router"]

if TYPE_CHECKING:
    from chassis.webhooks.route import webhook_router
else:

    def __getattr__(name: str) -> object:
        if name != "webhook_router":
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        from chassis.webhooks import route  # noqa: PLC0415  lazy: simulators lack `chassis[service]`

        return route.webhook_router
