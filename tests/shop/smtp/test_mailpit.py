"""What sends email or reads the mail server's API works with the real Mailpit, which the Compose stack runs."""

import subprocess
from collections import Counter
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from uuid import uuid4, uuid5

import pytest
import yaml

from chassis.effects import RetryableError, Unanswered
from notification.handlers import emails
from notification.settings import Settings
from order.email import deliverable
from outside.certificates import Authority
from outside.conda import program
from outside.mailbox import Mailbox
from outside.shop import email_of
from quicksand.base.checkout import CHECKOUT
from quicksand.base.compose_files import merged
from quicksand.base.waiting import until
from quicksand.clients import mailbox
from quicksand.clients.http import NotThereError, ask
from quicksand.stack import probes
from quicksand_email import needs
from quicksand_email.mail import Mailer
from quicksand_email.message import Mailbox as Address
from quicksand_email.message import Sender
from quicksand_email.settings import SmtpSettings
from quicksand_email.templates import Templates, compose
from shop.faults.mail import MailFault
from shop.history.client_record import Record
from shop.invariants import outside
from shop.invariants.mails import check_mails
from shop.invariants.rows import Facts, Notification, Order
from simulator.testing import free_port

pytestmark = pytest.mark.slow  # it needs micromamba

NAMES = (
    *("plain", "Mixed.Case+tag", "o'brien", "a=b?c", "!#$%&*/^_`{|}~", '"a..b"', '"a@b"', '"a,b;c:d"', '"(a)"'),
    *(r'"a\"b"', r'"a\\b"', r'"\a"', r'"\"a\""', r'"a\\"'),
)
ADDRESSES = (*(f"{name}@shop.example" for name in NAMES), "a@müller.example", "a@Shop.Example")


@contextmanager
def running(directory, **more):
    """Mailpit on the loopback, configured as under Compose."""
    http, smtp = free_port(), free_port()
    configured = merged()["services"]["mail"]["environment"]
    variables = {name: value for name, value in configured.items() if name.startswith("MP_")} | {
        "MP_DATABASE": str(directory / "mailpit.db"),
        "MP_DISABLE_VERSION_CHECK": "true",
        "MP_SMTP_DISABLE_RDNS": "true",
        "MP_UI_BIND_ADDR": f"127.0.0.1:{http}",
        "MP_SMTP_BIND_ADDR": f"127.0.0.1:{smtp}",
    }
    with subprocess.Popen([program("mailpit", "1.30.1")], env=variables | more) as process:
        try:
            assert until(lambda: probes.http_ok(http, "/readyz"), 60)
            yield SimpleNamespace(url=f"http://127.0.0.1:{http}", smtp=smtp)
        finally:
            process.terminate()


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with running(tmp_path_factory.mktemp("mailpit")) as server:
        yield server


@pytest.fixture(scope="module", params=["starttls", "implicit"])
def secured(request, tmp_path_factory):
    """A Mailpit that requires this kind of TLS and a login. `settings` are the right ones for it."""
    directory = tmp_path_factory.mktemp("secured")
    authority = Authority(directory)
    issued = authority.issue()
    required = "MP_SMTP_REQUIRE_TLS" if request.param == "implicit" else "MP_SMTP_REQUIRE_STARTTLS"
    files = {"MP_SMTP_TLS_CERT": str(issued.certificate), "MP_SMTP_TLS_KEY": str(issued.key)}
    with running(directory, MP_SMTP_AUTH="shop:right", **files, **{required: "true"}) as server:
        tls = {"tls": True, "tls_mode": request.param, "ca_file": str(authority.file)}
        server.settings = {"host": "127.0.0.1", "port": server.smtp, "user": "shop", "password": "right", **tls}
        yield server


@pytest.fixture
async def mailpit(server, session):
    """Empty, and without faults."""
    async with session.delete(f"{server.url}/api/v1/messages") as response:
        assert response.status == 200
    await ask(session, "PUT", f"{server.url}/api/v1/chaos", {})
    return server


def confirmed(email):
    fields = dict.fromkeys(Order._fields) | {"id": uuid4(), "version": 2, "status": "confirmed", "email": email}
    return Order(**fields | {"total_cents": 1250, "currency": "EUR"})


def notification(order):
    kind = "order_confirmed"
    return Notification(uuid5(order.id, kind), 2, order.id, kind, "sent", None, order.email, 1, exact=True)


async def send(mailpit, order, to=None, security=None, **options):
    """Its confirmation, as the notification service sends it. Returns the server's reply if that rejects it."""
    row = notification(order)
    facts = {"order_id": order.id, "amount_cents": order.total_cents, "currency": order.currency}
    facts |= {"templates": Templates(emails.catalog), **options}
    async with Mailer("127.0.0.1", mailpit.smtp, 60, security=security) as mailer:
        result = await mailer.send(compose(row.id, template=row.kind, email=deliverable(to or order.email), **facts))
    assert not isinstance(result, Unanswered)
    return result


async def verified(session, mailpit, *orders):
    """What `verify` finds wrong with the emails of these orders."""
    with pytest.raises(NotThereError):
        await anext(mailbox.replies(session, mailpit.url))
    facts = SimpleNamespace(
        has_address=lambda *arguments: Facts.has_address(facts, *arguments),
        partial_refunds=[],
        whole=SimpleNamespace(mail_log=None, keys_since=None),
        orders={order.id: order for order in orders},
        notifications={row.id: row for row in map(notification, orders)},
        mails=await outside.read_mails(session, mailpit.url),
        record=Record(),
        published={"notification": []},
        payments={},
        unread=Counter(),
        excused=lambda _: False,
    )
    return list(check_mails(facts).findings)


@pytest.mark.parametrize("address", ADDRESSES)
async def test_verify_accepts_an_email_however_its_address_is_quoted(session, mailpit, address):
    order = confirmed(address)
    assert await send(mailpit, order) is None
    assert await verified(session, mailpit, order) == []


@pytest.mark.parametrize("name", ['"a b"', '"<a>"'])
async def test_an_address_that_mailpit_rejects_is_not_retried(mailpit, name):
    assert (await send(mailpit, confirmed(f"{name}@shop.example"))).startswith("5")


@pytest.mark.parametrize(("name", "other"), [("a", "b"), (r'"a\"b"', "ab"), (r'"a\\b"', "ab"), (r'"\"a\""', "a")])
async def test_verify_names_an_email_to_another_address(session, mailpit, name, other):
    order = confirmed(f"{name}@shop.example")
    await send(mailpit, order, to=f"{other}@shop.example")
    (finding,) = await verified(session, mailpit, order)
    assert "delivered to the wrong recipient" in finding


async def test_verify_names_a_missing_email_and_a_duplicate(session, mailpit):
    missing, doubled = confirmed("a@shop.example"), confirmed("b@shop.example")
    await send(mailpit, doubled)
    await send(mailpit, doubled)
    findings = " ".join(await verified(session, mailpit, missing, doubled))
    assert "never arrived" in findings
    assert "more duplicates than its attempts explain" in findings


async def test_every_page_is_read(session, mailpit, monkeypatch):
    monkeypatch.setattr(outside, "PAGE", 2)
    orders = [confirmed("a@shop.example") for _ in range(5)]
    for order in orders:
        await send(mailpit, order)

    assert await verified(session, mailpit, *orders) == []


async def test_the_arrivals_since_a_time_are_read(session, mailpit, monkeypatch):
    monkeypatch.setattr(mailbox, "PAGE", 2)
    for _ in range(3):
        await send(mailpit, confirmed("a@shop.example"))
    for minutes, count in ((-5, 3), (5, 0)):
        since = datetime.now(UTC) + timedelta(minutes=minutes)
        assert sum([len(page) async for page in mailbox.arrivals(session, mailpit.url, since)]) == count


async def test_the_drills_fault_is_temporary_and_ends(session, mailpit):
    fault = yaml.safe_load((CHECKOUT / "loadtest/drills/mail-refused.yml").read_text())["fault"]
    url, order = mailpit.url + MailFault.path, confirmed("a@shop.example")

    await ask(session, "PUT", url, fault["faults"])
    assert (await ask(session, "GET", url))["Recipient"]["Probability"] == 100  # the control room shows this
    with pytest.raises(RetryableError, match="451"):
        await send(mailpit, order)

    await ask(session, "PUT", url, {})
    assert await send(mailpit, order) is None
    assert await verified(session, mailpit, order) == []


async def test_the_other_tests_can_reject_and_search_emails(session, mailpit):
    mailbox, order = Mailbox(session, mailpit.url), confirmed(email_of("somebody"))
    async with mailbox.refusing(550):
        assert (await send(mailpit, order)).startswith("550 ")
    await send(mailpit, order)

    (mail,) = await mailbox.mails("somebody")
    assert "12.50 EUR" in mail.text
    assert await mailbox.recipients(mail.message_id) == {order.email}


@pytest.mark.parametrize(("part", "prefix"), [("txt", ""), ("html", "as HTML, ")])
async def test_verify_reads_both_parts_to_their_end(session, mailpit, tmp_path, part, prefix):
    for name in ("order_confirmed.txt", "order_confirmed.html"):
        (tmp_path / name).write_text((emails.catalog.directory / name).read_text())
    file = tmp_path / f"order_confirmed.{part}"
    file.write_text(file.read_text().replace("are yours.", f"are yours.{' And so on.' * 50} Fee: 5.00 EUR."))
    order = confirmed("a@shop.example")
    await send(mailpit, order, templates=Templates(emails.catalog, tmp_path))

    (finding,) = await verified(session, mailpit, order)
    assert finding.startswith(f"{prefix}it names a wrong amount")
    assert (await ask(session, "GET", f"{mailpit.url}/api/v1/messages"))["unread"] == 1


async def test_an_email_arrives_over_tls_after_a_login_from_the_configured_sender(session, secured):
    order, smtp = confirmed("a@shop.example"), SmtpSettings(**secured.settings)
    sender = Sender(Address.parse("Bühne, Köln <tickets@stage.example>"), Address.parse("help@stage.example"))
    assert await send(secured, order, security=smtp, sender=sender) is None

    mail = await ask(session, "GET", f"{secured.url}/api/v1/message/latest")
    assert mail["From"] == {"Name": "Bühne, Köln", "Address": "tickets@stage.example"}
    assert mail["ReplyTo"] == [{"Name": "", "Address": "help@stage.example"}]
    assert (mail["ReturnPath"], mail["Username"]) == ("tickets@stage.example", "shop")
    assert mail["MessageID"] == f"{notification(order).id}@stage.example"
    assert "received 12.50 EUR" in mail["Text"]
    assert "received <b>12.50 EUR</b>" in mail["HTML"]
    assert await verified(session, secured, order) == []
    (finding,) = await needs.check(Settings.model_construct(smtp=smtp))
    tls = "implicit TLS" if smtp.tls_mode == "implicit" else "STARTTLS"
    assert f"with {tls}, and accepts the envelope sender" in finding.sentence


@pytest.mark.parametrize(
    ("wrong", "message"),
    [({"password": "wrong"}, r"refuses user shop \(535\)"), ({"ca_file": ""}, "a certificate of an unknown issuer")],
)
async def test_a_wrong_password_or_certificate_is_named_and_the_email_is_retried(secured, wrong, message):
    with pytest.raises(RetryableError, match=message):
        await send(secured, confirmed("a@shop.example"), security=SmtpSettings(**secured.settings | wrong))


async def test_check_names_the_setting_for_the_wrong_kind_of_tls(secured, monkeypatch):
    other = "starttls" if secured.settings["tls_mode"] == "implicit" else "implicit"
    if other == "starttls":
        monkeypatch.setattr(needs, "ANSWER_SECONDS", 0.5)  # each side waits for the other to begin
    smtp = SmtpSettings(**secured.settings | {"tls_mode": other})
    (finding,) = await needs.check(Settings.model_construct(smtp=smtp))
    assert not finding.ok
    assert "QS_SMTP_TLS" in finding.sentence


async def test_an_email_is_retried_when_the_server_wants_a_login(secured):
    anonymous = SmtpSettings(**secured.settings | {"user": "", "password": ""})
    with pytest.raises(RetryableError, match=r"530 .*QS_SMTP_USER"):
        await send(secured, confirmed("a@shop.example"), security=anonymous)
