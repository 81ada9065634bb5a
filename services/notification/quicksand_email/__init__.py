"""The email engine: sends an email for each event that a service maps to one, and publishes the result.

The service lists its `Kind`s of email in `mapping.py`, and passes them to `Emails` in `handlers.py`. Only the names
below are public, and `quicksand_email.fakes.FakeMailer`.
"""

from quicksand_email.cli import main
from quicksand_email.emails import Emails
from quicksand_email.inputs import MailRequested
from quicksand_email.kinds import Kind, SendMail
from quicksand_email.message import Attach, Attachment
from quicksand_email.published import PUBLISHED, NotificationFailed, NotificationSent, RepeatRejected
from quicksand_email.settings import EmailSettings

__all__ = [
    "PUBLISHED",
    "Attach",
    "Attachment",
    "EmailSettings",
    "Emails",
    "Kind",
    "MailRequested",
    "NotificationFailed",
    "NotificationSent",
    "RepeatRejected",
    "SendMail",
    "main",
]
