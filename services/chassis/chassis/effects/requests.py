"""Requests for effects: rows that are written in the requesting transaction, and performed after its commit.

An effect is retried until it has an outcome. For each subject (the aggregate's id), one effect runs at a time. A new
effect may supersede a pending effect. If this process' effect runner has capacity, the row is written with a lease, and
*handed over* to the runner in memory after the commit.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from uuid import UUID

from sqlalchemy import text

from chassis.data import Changes, Transaction, Write
from chassis.data.aggregate import Aggregate
from chassis.data.group import Member
from chassis.data.ids import Lineage
from chassis.data.writes import Rows
from chassis.effects.effect import Attempt, Effect
from chassis.messaging.payloads import dump
from chassis.messaging.publishing.outbox import columns
from chassis.telemetry import tracing
from chassis.values import printable

# The trigger `chassis_superseded` deletes the dead letters of the parked effects among these.
SUPERSEDE = text("""
    UPDATE effects SET done_at = now(), outcome = 'superseded'
    WHERE (done_at IS NULL OR outcome = 'parked') AND subject = ANY(CAST(:subject AS uuid[])) AND (subject, kind) IN (
        SELECT * FROM unnest(CAST(:subject AS uuid[]), CAST(:supersedes AS text[])))
""")
# A row is inserted with a lease if this process wants to perform it at once (`hand_over`), and if the subject has no
# earlier effect that is unfinished, in the table or in this statement. Under SERIALIZABLE, that search would conflict
# with unrelated effects on the same index page, so all effects are left to polling.
INSERT = """
    INSERT INTO effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, causation_id, traceparent,
                         tenant, background, give_up_at, attempt, leased_until)
    SELECT id, kind, subject, aggregate_id, CAST(payload AS jsonb), partition, correlation_id, causation_id,
           traceparent, tenant, background, now() + make_interval(secs => give_up),
           CASE WHEN leased THEN 1 ELSE 0 END,
           CASE WHEN leased THEN clock_timestamp() + make_interval(secs => :effects_lease) END
    FROM (SELECT row.*, hand_over AND current_setting('transaction_isolation') <> 'serializable'
              AND row_number() OVER (PARTITION BY row.subject ORDER BY row.n) = 1 AND NOT EXISTS (
              SELECT FROM effects AS earlier
              WHERE earlier.subject = row.subject AND (done_at IS NULL OR outcome = 'parked')) AS leased
          FROM unnest(CAST(:effects_id AS uuid[]), CAST(:effects_kind AS text[]), CAST(:effects_subject AS uuid[]),
                      CAST(:effects_aggregate_id AS uuid[]), CAST(:effects_payload AS text[]),
                      CAST(:effects_partition AS int[]), CAST(:effects_correlation_id AS uuid[]),
                      CAST(:effects_causation_id AS uuid[]), CAST(:effects_traceparent AS text[]),
                      CAST(:effects_tenant AS text[]), CAST(:effects_background AS bool[]),
                      CAST(:effects_give_up AS float8[]), CAST(:effects_hand_over AS bool[]))
               WITH ORDINALITY AS row (id, kind, subject, aggregate_id, payload, partition, correlation_id,
                                       causation_id, traceparent, tenant, background, give_up, hand_over, n)) AS row
    ORDER BY n
    RETURNING id, attempt
"""


@dataclass(frozen=True)
class HandOver:
    """The limits for handing effects to this process' runner in memory. The default hands over nothing.

    `room(attempt)` returns how many more effects of that sort the runner accepts. `give_up_seconds` maps each kind of
    effect to its deadline.
    """

    room: Callable[[Attempt], int] = lambda _: 0
    lease_seconds: float = 0
    give_up_seconds: Mapping[str, float | None] = field(default_factory=dict)


@dataclass(frozen=True)
class Request:
    """A requested effect with its first attempt, and the kind of the pending effect that it supersedes."""

    effect: Effect
    attempt: Attempt
    supersedes: str | None


class Requests:
    """The effects that one transaction has requested. After the commit, this process performs those in `leased`."""

    def __init__(self) -> None:
        self.all: list[Request] = []
        self.leased: list[Attempt] = []
        self._written = 0

    def take_new(self) -> list[Request]:
        """Return the requests that were added since the last call."""
        new, self._written = self.all[self._written :], len(self.all)
        return new

    def supersede(self, attempt: Attempt) -> bool:
        """Whether one of the requests supersedes this earlier effect."""
        return any(each.supersedes == attempt.kind and each.attempt.subject == attempt.subject for each in self.all)


def request(
    session: Changes,
    aggregate: Aggregate,
    effect: Effect,
    *,
    supersedes: type[Effect] | None = None,
    tenant: str | None = None,
    background: bool = False,
) -> None:
    """Store an effect in `session`, the caller's `Changes`. After the commit, a subject's effects run in order.

    `supersedes` cancels the subject's unfinished effects of that class, and deletes their dead letters. `tenant` names
    whose work this is, such as an account: if one tenant's calls keep failing, they do not delay other tenants. A
    `background` effect, such as a poll, uses only the share of a rate limit that other effects leave.

    ```python
    request(changes, booking, Unlock(door=booking.slot))
    ```
    """
    payload, lineage, requests = dump(effect), session.state(Lineage), session.state(Requests).all
    partition = session.place(aggregate)

    def undo() -> None:
        requests.pop()
        lineage.undo()

    attempt = Attempt(
        id=lineage.next(f"effect {effect.kind}", aggregate),
        kind=effect.kind,
        subject=aggregate.subject,
        aggregate_id=aggregate.id,
        payload=payload,
        partition=partition,
        correlation_id=session.cause.correlation_id,
        causation_id=session.cause.event_id,
        traceparent=tracing.current(),
        tenant=printable(str(tenant)) if tenant else None,
        background=background,
        caused_at=session.cause.time,
    )
    session.enqueue(_write, undo=undo)
    requests.append(Request(effect, attempt, supersedes.kind if supersedes else None))


async def _write(changes: Changes) -> Write | None:
    requests, runner = changes.state(Requests), changes.state(HandOver)
    if not (new := requests.take_new()):  # an earlier call of this function has already taken all requests
        return None
    await _supersede(changes, [request for request in new if request.supersedes])
    attempts = _not_superseded(new)
    parameters = {
        **columns(attempts),
        "give_up": [runner.give_up_seconds.get(attempt.kind) for attempt in attempts],
        # Hand over only in the write just before the commit. Effects written sooner can still be rolled back or
        # superseded, so they are left to polling.
        "hand_over": [changes.is_ending and runner.room(attempt) > 0 for attempt in attempts],
        "lease": runner.lease_seconds,
    }

    def hand_over(rows: Rows) -> None:
        leased = {row["id"] for row in rows if row["attempt"]}
        requests.leased.extend(attempt for attempt in attempts if str(attempt.id) in leased)

    return Write("effects", INSERT, parameters, hand_over)


def _not_superseded(requests: list[Request]) -> list[Attempt]:
    """Return the attempts of the requests that no later request supersedes."""
    ended: set[tuple[UUID, str | None]] = set()
    kept = []
    for request in reversed(requests):
        if (request.attempt.subject, request.effect.kind) not in ended:
            kept.append(request.attempt)
        ended.add((request.attempt.subject, request.supersedes))
    return kept[::-1]


async def _supersede(changes: Changes, requests: list[Request]) -> None:
    if requests:
        if isinstance(changes, Member):
            raise changes.rerun_alone()
        assert isinstance(changes, Transaction)
        subjects = [request.attempt.subject for request in requests]
        kinds = [request.supersedes for request in requests]
        await changes.access.fetch(SUPERSEDE, {"subject": subjects, "supersedes": kinds})
