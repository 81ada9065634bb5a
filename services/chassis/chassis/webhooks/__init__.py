"""Incoming webhooks: a route that verifies each delivery's signature, and handles it once, in a transaction.

Describe the external system as a `Sender`, and pass `webhook_router()` to `Http`. See docs/how-to/webhooks.md.
"""

from chassis.webhooks.senders import Delivery, Sender, SignatureError
from chassis.webhooks.settings import WebhookSettings
from chassis.webhooks.standard import StandardSender, sign
lazy from chassis.webhooks.route import webhook_router  # simulators lack `chassis[service]`

__all__ = ["Delivery", "Sender", "SignatureError", "StandardSender", "WebhookSettings", "sign", "webhook_router"]
