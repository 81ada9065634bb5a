"""A fake SMTP client, for `quicksand explore` and for the pytest fixture `system`."""

from quicksand_email.mail import Mailer
from quicksand_email.message import Mail


class FakeMailer(Mailer):
    """Records every email in `sent`, even a duplicate. Permanently rejects addresses that begin with `nobody@`."""

    def __init__(self) -> None:
        self.sent: list[Mail] = []

    async def send(self, mail: Mail) -> str | None:
        if mail.recipient.startswith("nobody@"):
            return "550 no such mailbox"
        self.sent.append(mail)
        return None
