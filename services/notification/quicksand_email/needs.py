"""For `python -m chassis check SERVICE`: tries the mail server, the sender and the templates. Nothing is sent."""

import time
from contextlib import closing

import aiosmtplib

from chassis.check import Finding
from chassis.runtime import TlsError
from chassis.values import printable
from quicksand_email.emails import catalog_of
from quicksand_email.mail import ABOUT_GREETING, EHLO_ADVICE, MIN_ERROR_CODE, OK, UNREACHABLE, connect
from quicksand_email.replies import Cause, classify
from quicksand_email.settings import EmailSettings, SmtpSettings
from quicksand_email.templates import BrokenTemplateError, Templates

ANSWER_SECONDS = 10.0


async def check(settings: EmailSettings) -> list[Finding]:
    findings = [await _server(settings.smtp, settings.sender.author.address, settings.effect.timeout_seconds)]
    try:
        Templates(catalog_of(type(settings).__module__.partition(".")[0]), settings.mail_templates_dir)
    except BrokenTemplateError as error:
        findings.append(Finding(ok=False, sentence=str(error)))
    return findings


async def _server(smtp: SmtpSettings, sender: str, timeout_seconds: float) -> Finding:
    began = time.monotonic()
    try:
        with closing(await connect(smtp, max(ANSWER_SECONDS, timeout_seconds), sender)) as client:
            seconds = time.monotonic() - began
            rejection = await _try_sender(client, sender)
    except (TlsError, PermissionError) as error:
        return Finding(ok=False, sentence=str(error))
    except UNREACHABLE as error:
        advice = "check QS_SMTP_HOST and QS_SMTP_PORT, and QS_SMTP_TLS and QS_SMTP_TLS_MODE if it wants implicit TLS"
        return Finding(ok=False, sentence=f"the mail server cannot be used ({error}): {advice}")
    if rejection:
        advice = "correct QS_MAIL_FROM, or verify this address and the account's quota at your email provider"
        if ABOUT_GREETING.search(rejection):
            advice = EHLO_ADVICE
        return Finding(ok=False, sentence=f"the mail server takes no email from {sender} ({rejection}): {advice}")
    if seconds > timeout_seconds:
        advice = "raise QS_EFFECT_TIMEOUT_SECONDS"
        return Finding(ok=False, sentence=f"connecting to the mail server takes {seconds:.1f} s, too long: {advice}")
    how = "with implicit TLS" if smtp.implicit_tls else "with STARTTLS" if smtp.tls else "without TLS"
    login = f"mail server {smtp.host}:{smtp.port} lets {smtp.user or 'us'} in {how}"
    return Finding(ok=True, sentence=f"{login}, and accepts the envelope sender {sender}")


async def _try_sender(client: aiosmtplib.SMTP, sender: str) -> str | None:
    """Return the server's rejection of `sender`, if any. Go as far as RCPT: only there does Postfix reject a sender."""
    reply = await client.execute_command(f"MAIL FROM:<{sender}>".encode())
    if reply.code == OK:
        reply = await client.execute_command(f"RCPT TO:<{sender}>".encode())
        if reply.code < MIN_ERROR_CODE or classify("recipient", reply.code, reply.message) is Cause.EMAIL:
            return None  # a rejected recipient is fine here, because the sender's address need not have a mailbox
    return f"{reply.code} {printable(reply.message)}"
