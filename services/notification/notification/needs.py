"""For `python -m chassis check notification`: whether the mail server lets this service in. No mail is sent."""

import aiosmtplib

from chassis.check import Finding
from chassis.runtime import TlsError
from notification.mail import connect
from notification.settings import Settings

ANSWER_SECONDS = 10.0


async def check(settings: Settings) -> list[Finding]:
    smtp = settings.smtp
    try:
        client = await connect(smtp, ANSWER_SECONDS)
    except (TlsError, PermissionError) as error:
        return [Finding(ok=False, sentence=str(error))]
    except (aiosmtplib.SMTPException, OSError) as error:
        advice = "check QS_SMTP_HOST and QS_SMTP_PORT"
        return [Finding(ok=False, sentence=f"the mail server cannot be used ({error}): {advice}")]
    client.close()
    how = "with STARTTLS" if smtp.tls else "without TLS"
    return [Finding(ok=True, sentence=f"mail server {smtp.host}:{smtp.port} lets {smtp.user or 'us'} in {how}")]
