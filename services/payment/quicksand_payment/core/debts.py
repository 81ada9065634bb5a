"""A payment's debts: the amounts that only an operator can settle, and what operators have said about each.

A statement is stored twice: in the table `debts`, and as a note at the provider, in case that table is lost.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from itertools import count
from uuid import UUID

from quicksand_payment.gateways.interface import ANY_REFUND, Charge, Note, OtherRefunds, Part
from quicksand_payment.models import Debt, Payment, Records

Debts = dict[UUID, Debt]  # by their ids
REPAID = ("repaid", "whole")  # the statements that `Payment.repaid_cents` adds up


def known_debts(payment: Payment, records: Records, notes: Mapping[UUID, Note]) -> Debts:
    """Return the debts of the table, of the provider's notes, and of the columns in which 1.5.0 has stored them."""
    debts = {debt.id: debt for debt in records.debts}
    debts |= {id_: debt for id_, debt in _noted(payment, notes).items() if debt.outranks(debts.get(id_))}

    # 1.5.0 has only marked a part as paid, and added up the repayments.
    cents = payment.repaid_cents - sum_cents(debts.values(), *REPAID)
    stated = {debt.claim for debt in debts.values() if debt.how in ("refunded", "repaid")}
    for row in (row for row in records.refunds if row.id not in stated):
        if row.resolution == "refunded":
            _add(debts, next_debt(debts, payment, row.id, row.amount_cents).stated("refunded", ANY_REFUND))
        elif row.resolution == "repaid" and cents > 0:
            _add(debts, next_debt(debts, payment, row.id, min(cents, row.amount_cents)).stated("repaid"))
            cents -= row.amount_cents
    if cents > 0:
        _add(debts, next_debt(debts, payment, payment.id, cents).stated("repaid"))
    return debts if records.debts else debts | {debt.id: debt for debt in waiting_debts(debts, payment, records)}


def waiting_debts(debts: Debts, payment: Payment, records: Records) -> Iterator[Debt]:
    """Yield the debts that add up to `unresolved_cents`, for which a dead letter of 1.5.0 has asked as one amount."""
    cents = payment.unresolved_cents
    claims = {row.id: row.amount_cents for row in records.refunds if row.resolution == "needed"}
    for claim, most_cents in (claims | {payment.id: cents}).items():
        if cents > 0:
            yield next_debt(debts, payment, claim, min(cents, most_cents))
        cents -= most_cents


def next_debt(debts: Debts, payment: Payment, claim: UUID, cents: int) -> Debt:
    """Return the claim's debt of this amount that no statement has ended. It gets the same name after a restore."""
    new = (Debt.named(payment.id, f"{claim}/{cents}/{number}") for number in count(1))
    return next(debt for each in new if not (debt := debts.get(each.id, each)).has_ended)


def sum_cents(debts: Iterable[Debt], *hows: str) -> int:
    return sum(debt.amount_cents for debt in debts if debt.how in hows)


def bind_refunds(debts: Debts, charge: Charge) -> list[Debt]:
    """Bind each `refunded` to its refund, if exactly one refund of its amount is free. Returns the changed debts."""
    bound = []
    for debt in debts.values():
        if debt.how == "refunded" and debt.refund in (None, ANY_REFUND) and debt.claim != debt.payment_id:
            found = [id_ for id_, each in free_refunds(debts, charge).items() if each.amount_cents == debt.amount_cents]
            if len(found) == 1:
                bound.append(_add(debts, debt.stated("refunded", found[0])))
    return bound


def free_refunds(debts: Debts, charge: Charge) -> dict[str, Part]:
    """Return the refunds of others that stand for no debt. Failed ones count: the operator may have meant one."""
    taken = {debt.refund for debt in debts.values()}
    return {id_: each for id_, each in (charge.other_refunds or OtherRefunds()).each.items() if id_ not in taken}


def refunded_by_hand(debts: Debts, claims: Mapping[UUID, int], charge: Charge) -> Counter[tuple[UUID, str]]:
    """Return what the refunds of others pay of each claim, by their status. Each cent stands for one debt.

    `claims` has the amounts that are not repaid. If the gateway does not report such refunds, a statement is trusted.
    """
    others, paid = charge.other_refunds, Counter[tuple[UUID, str]]()
    refunds = others.listed if others else {}
    unused = {id_: refund.amount_cents for id_, refund in refunds.items()}
    stated = (debt for debt in debts.values() if debt.how == "refunded" and debt.claim in claims)
    for debt in sorted(stated, key=lambda debt: debt.refund == ANY_REFUND):
        if others is None:
            paid[debt.claim, "succeeded"] += debt.amount_cents
            continue
        wanted_cents = max(debt.amount_cents, claims[debt.claim])
        for id_, refund in refunds.items():
            if debt.refund in (id_, ANY_REFUND) or not others.each:
                cents = min(wanted_cents, unused[id_])
                paid[debt.claim, refund.status] += cents
                unused[id_] -= cents
                wanted_cents -= cents
    return paid


def _noted(payment: Payment, notes: Mapping[UUID, Note]) -> Debts:
    debts: Debts = {}
    for id_, note in sorted(notes.items(), key=lambda item: item[1].debt):
        if note.debt:
            debt = Debt.named(payment.id, note.debt).stated(note.how, note.refund)
        else:  # a note of 1.5.0, which has its partial refund's id
            cents = note.repaid_cents if note.how == "repaid" else note.part_cents
            if not cents:
                continue
            debt = next_debt(debts, payment, id_ if note.part_cents else payment.id, cents)
            debt = debt.stated(note.how, ANY_REFUND if note.how == "refunded" else None)
        if not debts.get(debt.id, debt).outranks(debt):
            _add(debts, debt)
    return debts


def _add(debts: Debts, debt: Debt) -> Debt:
    debts[debt.id] = debt
    return debt
