"""The mail server of `quicksand explore` and of the fixture `system`."""

from notification.mail import Mailer
from notification.message import Mail


class FakeMailer(Mailer):
    """Keeps every email, also a duplicate. It permanently rejects the addresses that begin with `nobody@`."""

    def __init__(self) -> None:
        self.sent: list[Mail] = []

    async def send(self, mail: Mail) -> str | None:
        if mail.recipient.startswith("nobody@"):
            return "550 no such mailbox"
        self.sent.append(mail)
        return None
