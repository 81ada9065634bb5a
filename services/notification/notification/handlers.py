"""The notification service's step of the saga: the email engine, with the shop's kinds of email."""

from pathlib import Path

from notification.events import CONTRACT
from notification.mapping import KINDS, MoneyMailRequested
from quicksand_email import Emails

emails = Emails(
    CONTRACT,
    KINDS,
    Path(__file__).with_name("mails"),
    noun="order",
    path="/notifications",
    skip_history=False,  # this service is as old as the events' publishers
    request=MoneyMailRequested,
)
consumer = emails.consumer
