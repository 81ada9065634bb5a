"""The HTTP API: the status of the emails about one subject, such as a purchase."""

from datetime import datetime
from operator import not_
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Query
from pydantic import BaseModel, Field, create_model
from sqlalchemy import select

from chassis.http import CurrentCaller, CurrentQuery, ServiceRoute
from chassis.telemetry import get_logger
from chassis.values import plain, typed
from quicksand_email.kinds import Catalog
from quicksand_email.models import AddressCorrection, Notification, Status


class AddressCorrectionOut(BaseModel, from_attributes=True):
    """An operator has resent the email to another address."""

    rejected_recipient: str
    corrected_recipient: str
    corrected_by: str
    corrected_at: datetime


class NotificationOut(BaseModel, from_attributes=True):
    """An email and its status."""

    id: UUID
    kind: str
    key: str
    status: Status
    reason: str | None
    corrections: list[AddressCorrectionOut] = Field(
        default_factory=list, exclude_if=not_, description="Oldest first. Only present for staff, and if there are any."
    )


def router(catalog: Catalog, path: str) -> APIRouter:
    """Return the route, whose query parameter and whose kinds of email are those of this service."""
    email: Any = create_model(
        "NotificationOut", __base__=NotificationOut, __doc__=NotificationOut.__doc__, kind=catalog.name_type
    )
    routes = APIRouter(prefix=path, route_class=ServiceRoute)

    class Notifications(BaseModel):
        """At most one of each kind and key."""

        notifications: list[email]

    @routes.get("")
    async def list_notifications(
        subject: Annotated[UUID, Query(alias=catalog.subject_field), typed(plain)],
        caller: CurrentCaller,
        query: CurrentQuery,
    ) -> Notifications:
        """The caller's emails about one subject. Staff, who have the scope `admin`, get those of any customer."""
        is_staff = "admin" in caller.scopes
        statement = select(Notification).filter_by(order_id=subject).order_by(Notification.kind, Notification.key)
        if not is_staff:
            statement = statement.filter_by(customer=caller.principal)
        emails = [email.model_validate(row) for row in await query.scalars(statement)]
        if is_staff:
            get_logger().info("staff read emails", staff=caller.principal, subject=subject)
            await _add_corrections(emails, subject, query)
        return Notifications(notifications=emails)

    return routes


async def _add_corrections(emails: list[NotificationOut], order_id: UUID, query: CurrentQuery) -> None:
    statement = select(AddressCorrection).filter_by(order_id=order_id).order_by(AddressCorrection.corrected_at)
    rows = (await query.scalars(statement)).all()
    for email in emails:
        email.corrections = [
            AddressCorrectionOut.model_validate(row) for row in rows if row.notification_id == email.id
        ]
