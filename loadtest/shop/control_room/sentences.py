"""The control room's status messages, which explain what each outage means for the shop's customers."""

from collections.abc import Iterator, Mapping, Sequence
from typing import ClassVar

from quicksand.control_room.sentence import Sentence, Sentences, server, service, waiting
from quicksand.control_room.snapshot import Seen


class ShopSentences(Sentences):
    whole = "The shop"  # the name of the whole system in messages
    invitation = "Place an order, and watch its events."
    called: ClassVar[Mapping[str, str]] = {"provider": "the card provider", "mailsink": "the mail server"}

    def say(self, seen: Seen, broken_rules: Sequence[str] = ()) -> Sentence:
        """Name the charges that are being voided, because payment has given them up or their order was cancelled."""
        found, voids = super().say(seen, broken_rules), seen.flow.todo.get("void")
        if voids and found.bad and not broken_rules:
            many = f"{voids:,} charges are being voided: their orders end as cancelled."
            return found._replace(soft=many if voids > 1 else "1 charge is being voided: its order ends as cancelled.")
        return found

    def outages(self, seen: Seen) -> Iterator[Sentence]:
        """Yield a message per outage: first those that stop orders, then emails, then any other services."""
        flow = seen.flow
        if problem := service(seen, "order"):
            yield Sentence(f"Order {problem}.", "New orders fail; accepted ones are kept.")
        if problem := server(seen.broker):
            yield Sentence(f"RabbitMQ {problem}.", waiting(flow.pending, "in Postgres"))
        if problem := service(seen, "payment"):
            yield Sentence(f"Payment {problem}.", waiting(flow.pending, "for it"))
        if problem := server(seen.simulators["provider"]):
            yield Sentence(f"The card provider {problem}.", waiting(flow.pending, "for it"))
        if problem := service(seen, "notification"):
            yield Sentence(
                f"Notification {problem}.", waiting(flow.queued("order>notification"), "in its queue", "email")
            )
        if problem := server(seen.simulators["mailsink"]):
            yield Sentence(f"The mail server {problem}.", waiting(flow.todo.get("mail", 0), "for it", "email"))
        yield from super().outages(seen)
