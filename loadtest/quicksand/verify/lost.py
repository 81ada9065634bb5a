"""What a restore has lost, once somebody has explained it: orders that only the outside world still knows.

Such an order is set aside only if no database has it, and the provider keeps none of its money. Everything else about
it would break several invariants for ever, and hide what breaks them anew.
"""

import re
from dataclasses import replace

from quicksand.verify.client_record import Record
from quicksand.verify.mails import message_id
from quicksand.verify.rows import Facts, Mail

ORDER_ID = re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")


def set_aside(facts: Facts) -> tuple[Facts, dict[str, int]]:
    """The facts without the explained losses, and their counts, if there are any."""
    if not facts.explained:
        return facts, {}
    explained, stored = {*facts.explained}, {*map(str, facts.orders), *map(str, facts.payments)}
    told = {str(id_) for id_ in facts.record.accepted}
    lost = {id_ for id_ in (explained - stored) & {*facts.ledger, *facts.asked, *told} if not _keeps(facts, id_)}
    known = {message_id(id_) for id_ in facts.notifications}
    forgotten = {id_ for id_, copies in facts.mails.items() if id_ not in known and _about(copies[0]) in explained}
    if not lost and not forgotten:
        return facts, {}
    left = replace(
        facts,
        record=Record(line for line in facts.record.lines if str(getattr(line, "order_id", "")) not in lost),
        ledger={key: entries for key, entries in facts.ledger.items() if key not in lost},
        asked={key: rows for key, rows in facts.asked.items() if key not in lost},
        mails={id_: copies for id_, copies in facts.mails.items() if id_ not in forgotten},
    )
    return left, {"lost orders explained": len(lost), "forgotten mails explained": len(forgotten)}


def _keeps(facts: Facts, key: str) -> bool:
    kinds = [entry.kind for entry in facts.ledger.get(key, ())]
    return kinds.count("capture") != kinds.count("refund")


def _about(mail: Mail) -> str:
    return next(iter(ORDER_ID.findall(mail.subject)), "")
