"""The baseline's notification service, which sends an email when an order is confirmed or cancelled."""

import asyncio
import os
from email.message import EmailMessage

import aiosmtplib
import uvloop

from shop.experiments.contrast.usual.broker import Broker, Event

PHRASES = {"order.confirmed": "is confirmed", "order.cancelled": "was cancelled"}


async def send_mail(name: str, event: Event) -> None:
    mail = EmailMessage()
    mail["From"], mail["To"] = "shop@quicksand.example", event["email"]
    mail["Subject"] = f"Your order {event['order_id']} {PHRASES[name]}"
    mail.set_content(f"Your order {event['order_id']} over {event['total_cents'] / 100:.2f} EUR {PHRASES[name]}.")
    await aiosmtplib.send(mail, hostname="127.0.0.1", port=int(os.environ["SMTP_PORT"]))


async def main() -> None:
    broker = Broker()
    await broker.connect()
    await broker.consume("notification", list(PHRASES), send_mail)
    await asyncio.Future()


if __name__ == "__main__":
    uvloop.run(main())
