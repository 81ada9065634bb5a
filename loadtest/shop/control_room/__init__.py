"""The shop's extension of the control room: order form, order list and texts. `page/` has the map's layout."""

from quicksand.control_room.extension import Extension
from shop.control_room import simulators
from shop.control_room.customer import Customer, Options
from shop.control_room.orders import Orders, details
from shop.control_room.rules import RULES
from shop.control_room.sentences import ShopSentences

CALL_SECONDS = (
    'sum(rate(effect_call_duration_seconds_sum{{kind="{0}"}}[30s]))'
    ' / sum(rate(effect_call_duration_seconds_count{{kind="{0}"}}[30s]))'
)

EXTENSION = Extension(
    client=Customer,
    options=Options,
    subjects=Orders,
    details=details,
    compensations=("order.cancelled", "void", "refund", "payment.voided", "payment.refunded"),
    sentences=ShopSentences,
    rules=RULES,
    figures={f"{kind}_seconds": CALL_SECONDS.format(kind) for kind in ("charge", "mail")},
    checks={"provider": simulators.provider, "mailsink": simulators.mail_server},
)
