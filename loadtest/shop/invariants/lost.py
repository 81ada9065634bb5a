"""Excludes orders that a database restore has lost, once an operator has listed them with `verify --explained`.

Without the exclusion, the provider's and the mail server's records of such an order would violate invariants for ever,
and hide new violations. An order is excluded only if no database has it, and the provider keeps none of its money.
"""

from dataclasses import replace

from shop.history.client_record import Record
from shop.invariants.mails import message_id, order_of
from shop.invariants.rows import Facts


def set_aside(facts: Facts) -> tuple[Facts, dict[str, int]]:
    """Return the facts without the lost orders and their emails, and the counts of both ({} if there are none)."""
    explained, absent = facts.whole.explained, facts.whole.absent
    if not explained:
        return facts, {}
    accepted = {str(id_) for id_ in facts.record.accepted}
    lost = {
        id_ for id_ in absent & {*facts.ledger, *facts.provider_requests, *accepted} if not _holds_money(facts, id_)
    }
    known = {message_id(id_) for id_ in facts.notifications}
    forgotten = {id_ for id_, copies in facts.mails.items() if id_ not in known and order_of(copies[0]) in explained}
    left = replace(
        facts,
        record=Record(line for line in facts.record.lines if str(getattr(line, "order_id", "")) not in lost),
        attempts=[line for line in facts.attempts if str(line.order_id) not in absent],
        ledger={key: entries for key, entries in facts.ledger.items() if key not in lost},
        provider_requests={key: rows for key, rows in facts.provider_requests.items() if key not in lost},
        mails={id_: copies for id_, copies in facts.mails.items() if id_ not in forgotten},
    )
    counts = {"lost orders explained": len(lost), "forgotten mails explained": len(forgotten)}
    return left, counts if lost or forgotten else {}


def _holds_money(facts: Facts, key: str) -> bool:
    kinds = [entry.kind for entry in facts.ledger.get(key, ())]
    return kinds.count("capture") != kinds.count("refund")
