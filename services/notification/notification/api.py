"""The HTTP API of the notification service: the status of the emails about one subject, such as a purchase."""

from datetime import datetime
from operator import not_
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query
from pydantic import BaseModel, Field
from sqlalchemy import select

from chassis.http import CurrentCaller, CurrentQuery, ServiceRoute
from chassis.telemetry import get_logger
from chassis.values import plain, typed
from notification.models import AddressCorrection, Kind, Notification, Status

router = APIRouter(prefix="/notifications", route_class=ServiceRoute)


class AddressCorrectionOut(BaseModel, from_attributes=True):
    """An operator has resent the email to another address."""

    rejected_recipient: str
    corrected_recipient: str
    corrected_by: str
    corrected_at: datetime


class NotificationOut(BaseModel, from_attributes=True):
    """An email and its status."""

    id: UUID
    kind: Kind
    key: str
    status: Status
    reason: str | None
    corrections: list[AddressCorrectionOut] = Field(
        default_factory=list, exclude_if=not_, description="Oldest first. Only present for staff, and if there are any."
    )


class Notifications(BaseModel):
    """At most one of each kind and key."""

    notifications: list[NotificationOut]


@router.get("")
async def list_notifications(
    order_id: Annotated[UUID, Query(), typed(plain)], caller: CurrentCaller, query: CurrentQuery
) -> Notifications:
    """The caller's emails about one subject. Staff, who have the scope `admin`, get those of any customer."""
    is_staff = "admin" in caller.scopes
    statement = select(Notification).filter_by(order_id=order_id).order_by(Notification.kind, Notification.key)
    if not is_staff:
        statement = statement.filter_by(customer=caller.principal)
    emails = [NotificationOut.model_validate(row) for row in await query.scalars(statement)]
    if is_staff:
        get_logger().info("staff read emails", staff=caller.principal, subject=order_id)
        await _add_corrections(emails, order_id, query)
    return Notifications(notifications=emails)


async def _add_corrections(emails: list[NotificationOut], order_id: UUID, query: CurrentQuery) -> None:
    statement = select(AddressCorrection).filter_by(order_id=order_id).order_by(AddressCorrection.corrected_at)
    rows = (await query.scalars(statement)).all()
    for email in emails:
        email.corrections = [
            AddressCorrectionOut.model_validate(row) for row in rows if row.notification_id == email.id
        ]
