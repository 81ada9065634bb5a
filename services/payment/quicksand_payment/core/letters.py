"""The texts of the dead letters that ask an operator about a payment's debts."""

from chassis.values import amount
from quicksand_payment.core.balance import Balance
from quicksand_payment.core.debts import free_refunds
from quicksand_payment.models import Debt, Payment

HOW = (
    "Before you pay, replay this dead letter, which reads the charge again, and look for an earlier transfer with the"
    " debt's name. HOW is `retry` to try once more, `refunded` if you have refunded it in the provider's dashboard, or"
    " `repaid` if you have paid it outside the provider"
)


def about_debts(payment: Payment, balance: Balance) -> str | None:
    """Return the letter that prints a command for each open debt, or `None` if there is none."""

    def money(cents: int) -> str:
        return amount(cents, payment.currency)

    if balance.rest.standing == "doubtful":
        [debt] = balance.open_debts
        charged_back, left = money(balance.columns.charged_back_cents), money(debt.amount_cents)
        return (
            f"a chargeback of {charged_back} leaves {left} of the charge: look"
            f" at the dispute in the provider's dashboard, and run {_command(debt)}. HOW is `whole` if the customer has"
            " disputed all of the charge and an exchange rate makes the difference, or `partial` if not"
        )
    sentences = [f"{money(each.amount_cents)} cannot be refunded: run {_command(each)}" for each in balance.open_debts]
    if not sentences:
        return None
    refunds = free_refunds(balance.debts, balance.charge)
    free = [f"{id_} ({money(each.amount_cents)})" for id_, each in refunds.items() if each.status != "failed"]
    if free and any(each.claim != payment.id for each in balance.open_debts):
        sentences.append(f"If one of the refunds {', '.join(free)} has paid it, say `refunded --refund ID`")
    return ". ".join([*sentences, HOW])


def _command(debt: Debt) -> str:
    return f"`quicksand resolve-refund {debt.payment_id} {debt.amount_cents} HOW --debt {debt.name}`"
