"""What sends email or reads the mail server's API works with the real Mailpit, which the Compose stack runs."""

import subprocess
from types import SimpleNamespace
from uuid import uuid4, uuid5

import pytest
import yaml

from chassis.effects import RetryableError, Unanswered
from notification.mail import Mailer
from notification.templates import compose
from order.email import deliverable
from outside.conda import program
from outside.mailbox import Mailbox
from outside.shop import email_of
from quicksand.checkout import CHECKOUT
from quicksand.compose_files import merged
from quicksand.drill.simulated import FAULTS_AT
from quicksand.stack import probes
from quicksand.stack.waiting import until
from quicksand.verify import outside
from quicksand.verify.client_record import Record
from quicksand.verify.http import NotThereError, ask
from quicksand.verify.mails import check_mails
from quicksand.verify.rows import Notification, Order
from simulator.testing import free_port

NAMES = (
    *("plain", "Mixed.Case+tag", "o'brien", "a=b?c", "!#$%&*/^_`{|}~", '"a..b"', '"a@b"', '"a,b;c:d"', '"(a)"'),
    *(r'"a\"b"', r'"a\\b"', r'"\a"', r'"\"a\""', r'"a\\"'),
)
ADDRESSES = (*(f"{name}@shop.example" for name in NAMES), "a@müller.example", "a@Shop.Example")


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    """Mailpit on the loopback, configured as under Compose."""
    directory, http, smtp = tmp_path_factory.mktemp("mailpit"), free_port(), free_port()
    configured = merged()["services"]["mail"]["environment"]
    variables = {name: value for name, value in configured.items() if name.startswith("MP_")} | {
        "MP_DATABASE": str(directory / "mailpit.db"),
        "MP_DISABLE_VERSION_CHECK": "true",
        "MP_SMTP_DISABLE_RDNS": "true",
        "MP_UI_BIND_ADDR": f"127.0.0.1:{http}",
        "MP_SMTP_BIND_ADDR": f"127.0.0.1:{smtp}",
    }
    with subprocess.Popen([program("mailpit", "1.30.1")], env=variables) as process:
        try:
            assert until(lambda: probes.http_ok(http, "/readyz"), 60)
            yield SimpleNamespace(url=f"http://127.0.0.1:{http}", smtp=smtp)
        finally:
            process.terminate()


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


async def send(mailpit, order, to=None):
    """Its confirmation, as the notification service sends it. Returns the server's reply if that rejects it."""
    row = notification(order)
    facts = {"order_id": order.id, "amount_cents": order.total_cents, "currency": order.currency}
    async with Mailer("127.0.0.1", mailpit.smtp, 60) as mailer:
        result = await mailer.send(compose(row.id, template=row.kind, email=deliverable(to or order.email), **facts))
    assert not isinstance(result, Unanswered)
    return result


async def verified(session, mailpit, *orders):
    """What `verify` finds wrong with the emails of these orders."""
    with pytest.raises(NotThereError):
        await anext(outside.reply_pages(session, mailpit.url))
    facts = SimpleNamespace(
        whole=SimpleNamespace(mail_log=None),
        orders={order.id: order for order in orders},
        notifications={row.id: row for row in map(notification, orders)},
        mails=await outside.read_mails(session, mailpit.url),
        record=Record(),
        published={"notification": []},
        payments={},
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
    assert "arrived for somebody else" in finding


async def test_verify_names_a_missing_email_and_a_duplicate(session, mailpit):
    missing, doubled = confirmed("a@shop.example"), confirmed("b@shop.example")
    await send(mailpit, doubled)
    await send(mailpit, doubled)
    findings = " ".join(await verified(session, mailpit, missing, doubled))
    assert "never arrived" in findings
    assert "more copies than its attempts explain" in findings


async def test_every_page_is_read(session, mailpit, monkeypatch):
    monkeypatch.setattr(outside, "PAGE", 2)
    orders = [confirmed("a@shop.example") for _ in range(5)]
    for order in orders:
        await send(mailpit, order)

    assert await verified(session, mailpit, *orders) == []


async def test_the_drills_fault_is_temporary_and_ends(session, mailpit):
    fault = yaml.safe_load((CHECKOUT / "loadtest/drills/mail-refused.yml").read_text())["fault"]
    url, order = mailpit.url + FAULTS_AT[fault["simulator"]][1], confirmed("a@shop.example")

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
