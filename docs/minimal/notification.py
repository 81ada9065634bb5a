"""The notification service emails each order's outcome, at least once."""

import os
from email.message import EmailMessage

import aiosmtplib
from sqlalchemy.ext.asyncio import AsyncSession

from .consumer import PermanentError
from .events import OrderFinished
from .service import create_app

SMTP_HOST = os.environ.get("SMTP_HOST", "127.0.0.1")
SMTP_PORT = int(os.environ["SMTP_PORT"])
TIMEOUT_SECONDS = 30


async def send_email(_: AsyncSession, event: OrderFinished) -> None:
    """SMTP has no idempotency key: a crash before the inbox commits sends a copy, with the same Message-ID."""
    email = EmailMessage()
    email["Message-ID"] = f"<{event.id}@shop.example>"
    email["From"] = "orders@shop.example"
    email["To"] = event.email
    email["Subject"] = f"Your order {event.order_id} is {event.status}"
    email.set_content(f"Your order is {event.status}.")
    try:
        await aiosmtplib.send(email, hostname=SMTP_HOST, port=SMTP_PORT, timeout=TIMEOUT_SECONDS)
    except aiosmtplib.SMTPRecipientsRefused as error:
        if error.recipients[0].code >= 500:
            raise PermanentError(f"the address of order {event.order_id} was rejected") from None
        raise


app = create_app("notification", send_email)
