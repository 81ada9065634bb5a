"""An in-memory replacement for RabbitMQ. It gives the ordering guarantees of production, and no stronger ones."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from chassis.messaging import Contract, Envelope


@dataclass(frozen=True, eq=False)
class Message:
    service: str  # the consumer
    label: str  # unique among the consumer's messages
    envelope: Envelope
    queue: tuple[object, ...]  # messages of one queue arrive in order


class Broker:
    """The services' queues. Each subject (aggregate id) has its own queue, or with `by_partition` each partition."""

    def __init__(self, contracts: Iterable[Contract], *, by_partition: bool) -> None:
        self._contracts = list(contracts)
        self._by_partition = by_partition
        self._labels: Counter[str] = Counter()
        self.published: list[Envelope] = []
        self.waiting: list[Message] = []
        self.acknowledged: list[Message] = []

    def publish(self, envelope: Envelope, label: str) -> None:
        self.published.append(envelope)
        self._labels[label] += 1
        if self._labels[label] > 1:
            label = f"{label} ({self._labels[label]})"
        key = envelope.partition if self._by_partition else envelope.subject
        for contract in self._contracts:
            if envelope.type in contract.homes and contract.owner(contract.homes[envelope.type]) == envelope.source:
                self.waiting.append(
                    Message(contract.service, label, envelope, (contract.service, envelope.source, key))
                )

    def heads(self, after: Sequence[Message] = ()) -> Iterator[Message]:
        """Yield the messages that can be delivered next, oldest first.

        Messages in `after` count as already delivered.
        """
        seen = set()
        for message in self.waiting:
            if message.queue not in seen and message not in after:
                seen.add(message.queue)
                yield message

    def acknowledge(self, batch: Sequence[Message]) -> None:
        self.waiting = [message for message in self.waiting if message not in batch]
        self.acknowledged += batch
