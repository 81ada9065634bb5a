"""The table `chassis_subjects`, which maps each subject (an event's aggregate id) to a row of the application."""

from uuid import UUID

from sqlalchemy import text
from sqlalchemy.orm import Mapped

from chassis.data import Aggregate, Changes, ContentionError, Transaction

CREATE = text("""
    WITH created AS (
        INSERT INTO chassis_subjects (id, partition, version, entity, key)
        VALUES (subject_of(:entity, :key), :partition, 0, :entity, :key) ON CONFLICT DO NOTHING)
    SELECT subject_of(:entity, :key)
""")
# One statement, so that an event that is leaving the intake is found on one side. The ORDER BY makes it read through
# the index, because the intake keeps the empty pages of its largest backlog.
IS_COMING = text("""
    SELECT EXISTS (SELECT FROM chassis_subjects WHERE id = :id)
        OR EXISTS (SELECT FROM (SELECT subject FROM chassis_intake ORDER BY position OFFSET 0) AS pending
                   WHERE subject = :id)
""")


class Subject(Aggregate):
    """The aggregate of a sidecar's `Consumer`: one row for each `entity` and `key` of the application's events.

    The application never locks this row. A handler must publish with the SQL function `emit_event`, as the application
    does. The chassis' Python `emit` raises `TypeError`, because it would overtake the events that wait for the outbox.
    """

    __tablename__ = "chassis_subjects"
    __no_emit__ = "it would overtake the application's events, so publish it with the SQL function emit_event"

    entity: Mapped[str]
    key: Mapped[str]


async def key_of(changes: Changes, entity: str, subject: UUID) -> str | None:
    """Return the key that the application has passed to `emit_event` for this subject, as text.

    `entity` is the first word of the event's type, such as `loan`. Returns `None` if the subject belongs to another
    entity, or was created by another service.

    Raises `ContentionError`, so that the handler is retried, while the subject's first event waits in `chassis_intake`.
    A restore or a failover can put it back there after it has been published.
    """
    row = await changes.locked(Subject, subject)
    # The intake has no index on the subject, so only the ids that `subject_of` can have made are searched.
    if row is None and subject.version == 8 and isinstance(changes, Transaction):
        [[is_coming]] = await changes.access.fetch(IS_COMING, {"id": subject})
        if is_coming:
            raise ContentionError(f"the first event of {subject} has not left chassis_intake yet")
    return row.key if row and row.entity == entity else None


async def subject_for(transaction: Transaction, entity: str, key: int | str | UUID) -> Subject:
    """Lock and return the `Subject` of an application row. Create the `Subject` if the row has had no event yet.

    A handler needs the `Subject` for the row's effects and timers. A unit test needs it to address an event to the row.
    """
    parameters = {"entity": entity, "key": str(key), "partition": transaction.cause.partition}
    row = await transaction.locked(Subject, await transaction.scalar(CREATE, parameters))
    assert row is not None, "subjects are never deleted"
    return row
