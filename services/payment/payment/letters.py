"""The texts of the dead letters that ask an operator about a payment's debts."""

from chassis.values import amount
from payment.balance import Balance
from payment.models import Debt, Payment

HOW = (
    "Before you pay, replay this dead letter, which reads the charge again, and look for an earlier transfer with the"
    " debt's name. HOW is `retry` to try once more, `refunded` if you have refunded it in the provider's dashboard, or"
    " `repaid` if you have paid it outside the provider"
)


def about_debts(payment: Payment, balance: Balance) -> str | None:
    """Return the letter that prints a command for each open debt, or `None` if there is none."""

    def money(cents: int) -> str:
        return amount(cents, payment.currency)

    if balance.is_doubtful:
        [debt] = balance.open_debts
        return (
            f"a chargeback of {money(balance.charged_back_cents)} leaves {money(debt.amount_cents)} of the charge: look"
            f" at the dispute in the provider's dashboard, and run {_command(debt)}. HOW is `whole` if the customer has"
            " disputed all of the charge and an exchange rate makes the difference, or `partial` if not"
        )
    sentences = [f"{money(each.amount_cents)} cannot be refunded: run {_command(each)}" for each in balance.open_debts]
    if not sentences:
        return None
    free = [f"{id_} ({money(each.amount_cents)})" for id_, each in balance.free_refunds.items()]
    if free and any(each.claim != payment.id for each in balance.open_debts):
        sentences.append(f"If one of the refunds {', '.join(free)} has paid it, say `refunded --refund ID`")
    return ". ".join([*sentences, HOW])


def _command(debt: Debt) -> str:
    return f"`quicksand resolve-refund {debt.payment_id} {debt.amount_cents} HOW --debt {debt.name}`"
