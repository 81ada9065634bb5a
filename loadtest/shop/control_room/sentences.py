"""The control room's status messages, which explain what each outage means for the shop's customers."""

from collections.abc import Iterator, Mapping
from typing import ClassVar

from quicksand.control_room.seen import Seen
from quicksand.control_room.sentence import Sentence, Sentences, server, service, waiting


class ShopSentences(Sentences):
    whole = "The shop"
    invitation = "Place an order, and watch its events."
    called: ClassVar[Mapping[str, str]] = {"provider": "the card provider", "mailsink": "the mail server"}

    def outages(self, seen: Seen) -> Iterator[Sentence]:
        """Yield outages by importance: those that stop orders, those that stop emails, then those of added services."""
        flow = seen.flow
        if words := service(seen, "order"):
            yield Sentence(f"Order {words}.", "New orders fail; accepted ones are kept.")
        if words := server(seen.broker):
            yield Sentence(f"RabbitMQ {words}.", waiting(flow.pending, "in Postgres"))
        if words := service(seen, "payment"):
            yield Sentence(f"Payment {words}.", waiting(flow.queued("order>payment"), "in its queue"))
        if words := server(seen.simulators["provider"]):
            calls = sum(flow.todo.get(kind, 0) for kind in ("charge", "void", "refund"))
            yield Sentence(f"The card provider {words}.", waiting(calls, "at payment"))
        if words := service(seen, "notification"):
            yield Sentence(
                f"Notification {words}.", waiting(flow.queued("order>notification"), "in its queue", "email")
            )
        if words := server(seen.simulators["mailsink"]):
            yield Sentence(f"The mail server {words}.", waiting(flow.todo.get("mail", 0), "for it", "email"))
        yield from super().outages(seen)
