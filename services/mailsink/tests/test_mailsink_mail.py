"""Reading mail never fails, whatever was sent: a sink that chokes on a mail would make its sender try for ever."""

import json
from email import message_from_bytes
from unittest.mock import patch

from hypothesis import example, given, settings
from hypothesis import strategies as st

from mailsink.mail import read_body, summarise
from mailsink.mime import headers_and_text

HEADER_NAMES = st.sampled_from([b"From", b"To", b"Subject", b"Message-ID", b"Date", b"Content-Type", b"Reply-To"])
VALUES = st.one_of(
    st.binary(max_size=60),
    st.sampled_from(
        [
            b"=?utf-8?q?caf=C3=A9?= <a@example.com>",
            b"=?utf-8?b?x?=",
            b"=?\xff?q?x?=",
            b"multipart/mixed; boundary=x",
            b"text/html; charset=\xff",
            b"text/plain; charset*=utf-8''%ff",
            b"Thu, 99 Xxx 99999 99:99:99 +9999",
            b"a@example.com, (",
        ]
    ),
)
MAILS = st.builds(
    lambda headers, body: b"\r\n".join([name + b": " + value for name, value in headers]) + b"\r\n\r\n" + body,
    st.lists(st.tuples(HEADER_NAMES, VALUES), max_size=6),
    st.one_of(st.binary(max_size=80), st.just(b"--x\r\nContent-Type: text/plain; charset=hex\r\n\r\nzz\r\n--x--")),
)


@given(raw=st.one_of(MAILS, st.binary(max_size=200)), recipients=st.lists(st.text(max_size=10), max_size=2))
@example(raw=b"Date: Fri, 31 Dec 9999 23:59:59 -2300\r\n\r\n", recipients=[])
def test_any_bytes_can_be_summarised_read_and_sent_as_json(raw: bytes, recipients: list[str]) -> None:
    summary = summarise(raw, recipients)
    for shown in (summary.message_id, summary.subject, summary.addresses, read_body(raw)):
        json.dumps(shown, ensure_ascii=False).encode()


USUAL = [
    *("From: Shop <shop@example.com>", "To: ann@example.com", "Subject: Tickets", "Message-ID: <1@example.com>"),
    *('Content-Type: multipart/alternative; boundary="=_b"', ""),
    *("--=_b", 'Content-Type: text/plain; charset="utf-8"', "Content-Transfer-Encoding: base64", "", "Y2Fmw6k="),
    *("--=_b", "Content-Type: text/html", "", "<p>caf&eacute;</p>", "--=_b--", ""),
]
ODD = [
    " folded",
    "Subject:  wide ",
    "Content-Type: text/plain",
    "Content-Disposition: attachment",
    "--=_b ",
    "a\n--=_b",
]
EDITS = st.tuples(st.integers(0, len(USUAL)), st.integers(0, 2), st.lists(st.sampled_from([*USUAL, *ODD]), max_size=2))


def test_a_mail_with_text_and_html_takes_the_shortcut():
    raw = "\r\n".join(USUAL).encode()
    mail, text = headers_and_text(raw)
    assert (mail["Subject"], text.get_content_type()) == ("Tickets", "text/plain")
    assert summarise(raw, []).snippet == "café"


@settings(max_examples=300, derandomize=True, deadline=None)
@given(edits=st.lists(EDITS, max_size=3))
def test_the_shortcut_gives_the_summary_of_the_whole_parser(edits):
    lines = list(USUAL)
    for start, removed, added in edits:
        lines[start : start + removed] = added
    raw = "\r\n".join(lines).encode()
    with patch("mailsink.mail.headers_and_text", return_value=(message_from_bytes(raw),) * 2):
        expected = summarise(raw, [])
    assert summarise(raw, []) == expected
