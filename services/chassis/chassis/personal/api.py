"""The routes with which staff request the erasure of a user's personal data, and see whether it is complete."""

from datetime import datetime
from typing import Annotated, Literal, Self
from uuid import UUID

from fastapi import APIRouter, Query, Response
from pydantic import BaseModel, Field
from sqlalchemy import select

from chassis.http import AdminId, CurrentTransaction, FreshQuery, ProblemError, ServiceRoute, idempotent, provided
from chassis.messaging.events import PLAIN
from chassis.personal.coordinator import ErasureCoordinator
from chassis.personal.table import StoredErasure

MAX_PAGE = 100
NOTHING_FOUND = (
    "nothing was erased, because no personal data of {user!r} was found: unless it was erased before, check that this"
    " is exactly the subject (`sub`) of the user's tokens"
)


class NewErasure(BaseModel, extra="forbid"):
    """Whose personal data to erase."""

    user: str = Field(pattern=PLAIN, max_length=255, description="The subject (`sub`) of their tokens.")


class Erasure(BaseModel):
    """The state of an erasure."""

    id: UUID
    user: str
    status: Literal["pending", "complete"]
    found: bool | None = Field(default=None, description="Whether it has found personal data. Null if not known yet.")
    warning: str | None = Field(default=None, description="Set if it is complete, and has found nothing.")
    has_sagas: bool = Field(description="False if the user has never begun a saga, or the id is mistyped.")
    services: list[str] = Field(description="The services that it covers.")
    waiting_for: list[str] = Field(description="Why it has last had to wait.")
    requested_by: str | None
    requested_at: datetime | None
    completed_at: datetime | None

    @classmethod
    def of(cls, row: StoredErasure) -> Self:
        unreported = [f"{service}: its report" for service, report in sorted(row.reports.items()) if report is None]
        found = row.batch.get("found") if row.completed_at else row.batch.get("found") or None
        return cls(
            id=row.id,
            user=row.user_id,
            status="complete" if row.completed_at else "pending",
            found=found,
            warning=NOTHING_FOUND.format(user=row.user_id) if found is False else None,
            has_sagas=row.last_subject is not None,
            services=sorted(row.reports),
            waiting_for=[*row.waiting_for, *unreported],
            requested_by=row.requested_by,
            requested_at=row.requested_at,
            completed_at=row.completed_at,
        )


class ErasurePage(BaseModel):
    """Erasures, newest first. `cursor` asks for the next page, and is null on the last."""

    erasures: list[Erasure]
    cursor: UUID | None


def erasure_router() -> APIRouter:
    """`POST /erasures`, `GET /erasures` and `GET /erasures/{id}`, for the scope `admin`.

    Assign the router to a variable outside of `app.py`, pass that variable to `Http`, and add the path to
    `service.toml`.
    """
    router = APIRouter(prefix="/erasures", route_class=ServiceRoute)
    router.post("", status_code=202)(request_erasure)
    router.get("")(list_erasures)
    router.get("/{erasure_id}")(read_erasure)
    return router


@idempotent
async def request_erasure(
    body: NewErasure,
    staff: AdminId,
    transaction: CurrentTransaction,
    coordinator: Annotated[ErasureCoordinator, provided(ErasureCoordinator)],
    response: Response,
) -> Erasure:
    """Erase a user's personal data in all services, once their open sagas have ended. It cannot be undone."""
    id_ = await coordinator.start(transaction, body.user, requested_by=staff)
    response.headers["Location"] = f"/erasures/{id_}"
    return Erasure.of(await transaction.session.get_one(StoredErasure, id_))


async def read_erasure(erasure_id: UUID, _: AdminId, query: FreshQuery) -> Erasure:
    """Whether an erasure is complete, or what it waits for."""
    if (row := await query.get(StoredErasure, erasure_id)) is None:
        raise ProblemError(404, f"there is no erasure {erasure_id}")
    return Erasure.of(row)


async def list_erasures(
    _: AdminId,
    query: FreshQuery,
    status: Literal["pending", "complete"] | None = None,
    cursor: UUID | None = None,
    limit: Annotated[int, Query(ge=1, le=MAX_PAGE)] = 20,
) -> ErasurePage:
    """All erasures, newest first."""
    wanted = select(StoredErasure).order_by(StoredErasure.id.desc()).limit(limit + 1)
    if status is not None:
        pending = StoredErasure.due_at.is_not(None)
        wanted = wanted.where(pending if status == "pending" else ~pending)
    if cursor is not None:
        wanted = wanted.where(StoredErasure.id < cursor)
    rows = (await query.scalars(wanted)).all()
    return ErasurePage(erasures=[*map(Erasure.of, rows[:limit])], cursor=rows[limit - 1].id if rows[limit:] else None)
