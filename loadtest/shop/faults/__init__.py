"""The shop's fault kinds and scenarios for drills and chaos runs (the extension point `faults`)."""

from quicksand.drill.extension import Scenario
from quicksand.drill.gray import Buggy
from quicksand.drill.mistakes import Locked
from quicksand_payment_ops.faults import ProviderFault
from shop.faults.customer import Customer
from shop.faults.disputes import Disputed
from shop.faults.mail import MailFault
from shop.faults.recovery import OrderRecovery

KINDS = (Customer, Disputed, MailFault)
RECOVERY = OrderRecovery
CALLED = {"provider": "the card provider", "mailsink": "the mail server"}  # how messages name the simulators

_UNRELIABLE = {
    "webhook_delay_ms": 3000,
    "webhook_duplicate_rate": 0.3,
    "webhook_loss_rate": 0.2,
    "refund_delay_ms": 2000,
    "refund_failure_rate": 0.3,
}
SCENARIOS = {"confirmations": Scenario("confirmations", (ProviderFault(simulator="provider", faults=_UNRELIABLE),))}

_NEWEST = "FROM orders ORDER BY id DESC LIMIT 1"
# Gray failures: locks and bugs that stall some of the orders while every service still looks healthy.
GRAY = (
    Locked(service="order", lock=f"SELECT FROM stock WHERE sku = (SELECT items->0->>'sku' {_NEWEST}) FOR UPDATE"),
    Locked(service="order", lock="SELECT FROM orders WHERE status = 'pending' FOR UPDATE SKIP LOCKED"),
    Locked(service="order", lock="LOCK TABLE orders IN ACCESS EXCLUSIVE MODE"),
    Locked(service="payment", lock="LOCK TABLE payments IN ACCESS EXCLUSIVE MODE"),
    Buggy(service="payment", bug="error", event="order.placed.v1", one_in=8),
    Buggy(service="order", bug="sql", event="payment.captured.v1", one_in=8),
    Buggy(service="notification", bug="hang", one_in=50),
    Buggy(service="payment", bug="cpu", event="order.placed.v1", one_in=50),
)
