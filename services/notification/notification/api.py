"""The HTTP API of the notification service: the status of the emails about one subject, such as a purchase."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query
from pydantic import BaseModel
from sqlalchemy import select

from chassis.http import CallerId, CurrentQuery, ServiceRoute
from chassis.values import plain, typed
from notification.models import Kind, Notification, Status

router = APIRouter(prefix="/notifications", route_class=ServiceRoute)


class NotificationOut(BaseModel, from_attributes=True):
    """An email as its customer may see it."""

    id: UUID
    kind: Kind
    key: str
    status: Status
    reason: str | None


class Notifications(BaseModel):
    """At most one of each kind and key."""

    notifications: list[NotificationOut]


@router.get("")
async def list_notifications(
    order_id: Annotated[UUID, Query(), typed(plain)], customer: CallerId, query: CurrentQuery
) -> Notifications:
    """The caller's emails about one subject."""
    wanted = select(Notification).where(Notification.order_id == order_id, Notification.customer == customer)
    found = (await query.scalars(wanted.order_by(Notification.kind, Notification.key))).all()
    return Notifications(notifications=[NotificationOut.model_validate(row) for row in found])
