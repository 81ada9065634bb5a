"""`python -m mailsink`: serve SMTP and HTTP until SIGTERM, finish the emails in flight, and exit with 0."""

from logging import WARNING, getLogger

import uvloop

from chassis.telemetry import configure
from mailsink.api import create_app
from mailsink.chaos import Chaos
from mailsink.mailbox import Mailbox
from mailsink.settings import Settings
from mailsink.smtp import Receiver, SmtpServer
from simulator import serve


async def main(settings: Settings) -> None:
    mailbox, chaos = Mailbox(settings.data_dir), Chaos()
    smtp = SmtpServer(Receiver(mailbox, chaos))
    await smtp.start(settings.http_host, settings.smtp_port)
    await serve(create_app(mailbox, chaos), settings)
    await smtp.stop()
    await mailbox.close()


if __name__ == "__main__":
    settings = Settings.load()
    configure("mailsink", settings.log_level)
    getLogger("mail.log").setLevel(WARNING)  # aiosmtpd logs every SMTP command at INFO
    uvloop.run(main(settings))
