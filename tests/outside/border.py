"""What the broker must allow and refuse each service: what is tried, and what should come of it.

The expectations follow from the services' contracts alone, never from the permissions in definitions.json: a mistake
there is what this is to find. No attempt does harm where the border is open: nothing is bound to the key that is
published, what is purged does not exist, what is deleted is in use or goes only unused, what was made is taken away.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from chassis.messaging.broker import EXCHANGE
from chassis.messaging.events import Contract
from chassis.messaging.publishing.rights import NO_PARTITION
from quicksand.topology.contracts import subscribers
from quicksand.topology.definitions import DEAD_LETTERS

ALLOWED, REFUSED = "allowed", "refused"
NOT_THERE = "border-check"


@dataclass(frozen=True)
class Attempt:
    """One user tries one thing in one vhost. `verb` is a function of `outside.attempts`."""

    user: str
    vhost: str
    verb: str
    target: str
    expected: str

    def __str__(self) -> str:
        return f"{self.verb.replace('_', ' ')} {self.target}"


def attempts(contracts: Sequence[Contract]) -> list[Attempt]:
    """Everything that is tried, connection by connection."""
    return [tried for user in contracts for owner in contracts for tried in _in_vhost(user, owner, contracts)]


def _in_vhost(user: Contract, owner: Contract, contracts: Sequence[Contract]) -> Iterator[Attempt]:
    listeners = subscribers(contracts, owner.vhost)
    owns, listens = user.service == owner.service, user in listeners

    def attempt(verb: str, target: str, expected: str = REFUSED) -> Attempt:
        return Attempt(user.service, owner.vhost, verb, target, expected)

    yield attempt("connect_to", owner.vhost, ALLOWED if owns or listens else REFUSED)
    if not owns and not listens:
        return
    for contract in contracts:
        yield from _with_keys_of(contract, attempt, ALLOWED if owns and contract == user else REFUSED)
    yield attempt("publish_as_somebody_else_to", EXCHANGE)
    yield attempt("publish_to", DEAD_LETTERS)
    yield attempt("publish_past_exchanges_to", NOT_THERE)
    for listener in listeners:
        yield from _at_queues_of(listener, attempt, ALLOWED if listener == user else REFUSED)
    for name in (f"{user.service}.{NOT_THERE}", NOT_THERE):
        yield attempt("declare_queue", name)
    yield attempt("declare_exchange", NOT_THERE)
    yield attempt("delete_exchange", EXCHANGE)


def _with_keys_of(publisher: Contract, attempt: Callable[..., Attempt], expected: str) -> Iterator[Attempt]:
    """To everybody, and as a backfill: each with the key of a partition that does not exist."""
    type_ = publisher.publishes[0].type
    for key in (f"p{NO_PARTITION}.{type_}", f"{NOT_THERE}.p{NO_PARTITION}.{type_}"):
        yield attempt("publish_with_key", key, expected)


def _at_queues_of(listener: Contract, attempt: Callable[..., Attempt], reading: str) -> Iterator[Attempt]:
    queue, not_there = listener.queue(0), f"{listener.service}.{NOT_THERE}"
    yield attempt("consume", queue, reading)
    yield attempt("consume", listener.dead_letter_queue, reading)
    yield attempt("bind_queue", queue)
    yield attempt("delete_queue", queue)
    if reading == REFUSED:  # the right to read is the right to purge: a service has both for its own queues
        yield attempt("purge", not_there)
        yield attempt("declare_queue", not_there)
