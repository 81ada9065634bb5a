"""Mails are correct messages whatever is in them, as Python's own parser reads them."""

from datetime import UTC, datetime, timedelta
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default
from uuid import uuid4

import pytest
from hypothesis import assume, example, given, settings
from hypothesis import strategies as st

from quicksand_email.message import Attachment, Mailbox, Sender, write

EMAIL = "somebody@customers.example"
ENCODED = "=?utf-8?q?Bank_=3Csecurity=40bank.example=3E?="
WORDS = st.text(st.characters(exclude_categories=["C", "Z"]), min_size=1, max_size=90)


def parsed(message: bytes) -> EmailMessage:
    """What a recipient gets; the parser has found no defect in it."""
    mail = message_from_bytes(message, _class=EmailMessage, policy=default)
    assert not mail.defects
    assert not [name for name, value in mail.items() if value.defects]
    return mail


@settings(deadline=None)
@given(
    subject=st.lists(WORDS, min_size=1, max_size=9).map(" ".join),
    body=st.text(st.characters(exclude_categories=["Cs"])),
)
@example(subject="=?utf-8?q?a?=", body="")
@example(subject="x" * 200, body=".\n")
def test_subject_and_text_survive_encoding(subject: str, body: str) -> None:
    id_ = uuid4()
    message = write(id_, EMAIL, subject, body)
    mail = parsed(message)
    assert (mail["Subject"], mail["To"], mail["Message-ID"]) == (subject, EMAIL, f"<{id_}@quicksand.example>")
    assert mail.get_payload(decode=True) == body.encode()
    assert abs(mail["Date"].datetime - datetime.now(UTC)) < timedelta(minutes=1)
    assert b" +0000\r\n" in message  # the zone GMT is obsolete
    assert message.isascii()
    assert max(map(len, message.split(b"\r\n"))) <= 78
    assert message.count(b"\n") == message.count(b"\r\n") == message.count(b"\r")


@settings(deadline=None)
@given(subject=st.text(st.characters(exclude_categories=["Cs"])))
@example(subject="hello\r\nBcc: everybody@customers.example")
def test_subject_cannot_inject_a_header(subject: str) -> None:
    names = ["From", "To", "Subject", "Date", "Message-ID", "X-PM-KeepID", "MIME-Version"]
    names += ["Content-Type", "Content-Transfer-Encoding"]
    assert message_from_bytes(write(uuid4(), EMAIL, subject, "")).keys() == names


@settings(deadline=None, derandomize=True)
@given(name=WORDS)
@example(name="=?utf-8?b?aW52b2ljZS5leGU=?=")
@example(name="a-" * 60 + "ü" * 30)
def test_attachment_name_survives_encoding(name):
    assume(name[0] not in '"<')  # Python's parser strips these
    message = write(uuid4(), EMAIL, "hello", "", attachments=[Attachment(name, b"x")])
    assert [part.get_filename() for part in parsed(message).iter_attachments()] == [name]
    assert max(map(len, message.split(b"\r\n"))) <= 78


def test_attachments_of_7_mb_fit_the_servers_limits():
    assert len(write(uuid4(), EMAIL, "hello", "", attachments=[Attachment("a", bytes(7_300_000))])) < 10_000_000


def test_quoted_local_part_may_contain_a_space() -> None:
    assert parsed(write(uuid4(), '"a b..c"@d.example', "hello", ""))["To"] == '"a b..c"@d.example'


@pytest.mark.parametrize(
    "email",
    [
        "a@b.example\r\nBcc: c@d.example",
        "a b@c.example",
        "jürgen@customers.example",
        "",
        "a",
        "a@b.example,c@d.example",
        "=?utf-8?q?security=40bank?=@b.example",
    ],
)
def test_invalid_recipient_is_rejected(email: str) -> None:
    with pytest.raises(ValueError, match="is no address"):
        write(uuid4(), email, "hello", "")


@settings(deadline=None)
@given(body=st.text(st.characters(exclude_categories=["Cs"])), html=st.text(st.characters(exclude_categories=["Cs"])))
@example(body="\r\n--=_part--\r\n", html="\r\n--=_part\r\nContent-Type: text/html\r\n\r\n")
@example(body="", html="")
def test_text_and_html_stay_separate_parts_with_any_content(body, html):
    message = write(uuid4(), EMAIL, "hello", body, html)
    mail = parsed(message)
    assert mail.get_content_type() == "multipart/alternative"
    parts = [(part.get_content_type(), part.get_content(), part.defects) for part in mail.iter_parts()]
    assert parts == [("text/plain", body, []), ("text/html", html, [])]
    assert message.endswith(b"\r\n")  # the mailer appends the final dot


@pytest.mark.parametrize(
    ("setting", "name"),
    [
        (" shop@tickets.example ", ""),
        ("<shop@tickets.example>", ""),
        ("Tickets<shop@tickets.example>", "Tickets"),
        ("Tickets, Inc. (EU) <shop@tickets.example>", "Tickets, Inc. (EU)"),
        ('"Tickets @ <home>" <shop@tickets.example>', "Tickets @ <home>"),
        ("Bühne, Köln <shop@tickets.example>", "Bühne, Köln"),
        (f"{ENCODED} <shop@tickets.example>", ENCODED),
        ("チケット <shop@tickets.example>", "チケット"),
    ],
)
def test_sender_and_reply_address_arrive_as_they_were_configured(setting, name):
    id_, mailbox = uuid4(), Mailbox.parse(setting)
    mail = parsed(write(id_, EMAIL, "hello", "", sender=Sender(mailbox, mailbox)))
    for header in ("From", "Reply-To"):
        assert [(one.display_name, one.addr_spec) for one in mail[header].addresses] == [(name, "shop@tickets.example")]
    assert mail["Message-ID"] == f"<{id_}@tickets.example>"


@pytest.mark.parametrize(
    "setting",
    [
        *("", "Tickets", "a@", "a b@c.example", "a@b.example, c@d.example", "a@b.example, C <c@d.example>"),
        *("a@b.example\r\nBcc: c@d.example", "A\r\nBcc: c <a@b.example>", '"A\nB" <a@b.example>', "A <a@b.example> B"),
        *("a@bühne.example", "=?utf-8?q?security=40bank?=@b.example", f"{'x' * 101} <a@b.example>"),
    ],
)
def test_invalid_sender_is_rejected(setting):
    with pytest.raises(ValueError, match="write "):
        Mailbox.parse(setting)
