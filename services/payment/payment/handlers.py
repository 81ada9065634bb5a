"""The payment engine handles every consumed event, as the request that `mapping.py` makes of it."""

from payment import mapping
from payment.events import CONTRACT
from quicksand_payment import Payments

payments = Payments(
    CONTRACT,
    mapping.to_request,
    events=mapping.EVENTS,
    charged_on=mapping.CHARGED_ON,
    skip_history=mapping.SKIP_HISTORY,
    noun="order",
    path="/payments",
    settlements_path="/settlements",
)
consumer = payments.consumer
