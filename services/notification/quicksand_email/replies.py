"""Classifies an SMTP server's negative reply: does the reply concern only this email, or all emails?

Neither the code nor the command alone decides that. Gmail reports a daily quota with 550, Postfix rejects the sender in
its reply to RCPT, and Amazon SES and Microsoft 365 reject it after the content. So a reply counts against the email
only if it is known to be about the recipient or the message, by its enhanced status code (RFC 3463) or else by its
basic code (RFC 5321).
"""

import re
from enum import Enum, auto
from typing import Literal

Step = Literal["sender", "recipient", "message"]

PERMANENT = 500
BAD_ARGUMENT = 501  # in reply to RCPT, this code can only mean the recipient
SESSION_CODES = {421, 432, 454, 530, 534, 535, 538}  # shutdown, TLS and login (RFC 5321, 3207, 4954)
EMAIL_CODES = {"recipient": {550, 551, 552, 553, 556}, "message": {552}}

# Captures the `X.Y` of an enhanced status code `5.X.Y`; the patterns below match that part.
STATUS = re.compile(r"#?[45]\.(\d{1,3}\.\d{1,3})\b")
SENDER_STATUS = re.compile(r"1\.[78]|4\.5")
EMAIL_STATUS = {
    "recipient": re.compile(r"1\.([0-46]|10)|2\.[0-4]|6\.7"),
    # Omits 2.2 (mailbox full), which at this step means the sender's mailbox.
    "message": re.compile(r"1\.([1-46]|10)|2\.3|3\.4|6\.\d+"),
}
CERTAIN = {("recipient", "1.1"), ("message", "3.4")}  # no such mailbox, and too large

# Addresses and domains are removed before the search for keywords, because they may contain any word.
NAMES = re.compile(r"<[^>]*>|\S*@\S*|[\w-]+(\.[\w-]+)+")
THROTTLING = re.compile(r"concurrent|(sending|submission) rate|rate.?limit|too much mail|too many connections")
SENDER_WORDS = re.compile(
    r"sender|from address|sendas|not verified|authenticat|client host|helo|rcpthosts|daily|sending|submissionquota"
    r"|relay(?! recipient table)|\bauth\b|starttls"
)
ADDRESS_WORDS = re.compile(r"need fully-qualified address|local address contains|illegal address")
# In a reply without an enhanced status code, these words may be about our account or host instead of the email.
LIMITS = re.compile(
    r"quota|limit|exceeded|too many|denied|block|suspended|black ?list|listed|spam|policy|prohibit|reputation"
)


class Cause(Enum):
    """What a reply is about."""

    EMAIL = auto()  # this recipient or this message
    RATE = auto()  # too many emails or connections at the moment
    SENDER = auto()  # the sender's address, account or quota, or the server itself
    UNKNOWN = auto()  # such as "access denied", which may mean the sender or the recipient


def classify(step: Step, code: int, text: str) -> Cause:
    """The cause of a 4xx or 5xx reply at this step of an email."""
    status = found[1] if (found := STATUS.match(text)) else ""
    words = NAMES.sub("", text.lower())
    if code < PERMANENT and THROTTLING.search(words):
        return Cause.RATE
    if (step, status) in CERTAIN and "sender" not in words:
        return Cause.EMAIL
    if step == "sender" or code in SESSION_CODES or SENDER_STATUS.fullmatch(status) or SENDER_WORDS.search(words):
        return Cause.SENDER
    if code < PERMANENT or ADDRESS_WORDS.search(words) or (step, code) == ("recipient", BAD_ARGUMENT):
        return Cause.EMAIL
    known = EMAIL_STATUS[step].fullmatch(status) if status else code in EMAIL_CODES[step] and not LIMITS.search(words)
    return Cause.EMAIL if known else Cause.UNKNOWN
