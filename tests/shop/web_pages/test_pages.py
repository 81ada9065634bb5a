"""The pages for people in a real browser: what they show is so, their buttons work, and nobody else is asked."""

from collections.abc import Iterator
from email.message import EmailMessage
from pathlib import Path

import aiohttp
import aiosmtplib
import pytest

from mailsink.testing import RunningMailsink
from outside.waiting import eventually
from provider.testing import RunningProvider
from quicksand.clients.tokens import ADMIN, Tokens
from quicksand.runtimes.native import NativeStack
from web_pages.chromium import Page
from web_pages.conftest import DESK, PHONE, Keep


@pytest.fixture
def provider(tmp_path: Path) -> Iterator[RunningProvider]:
    with RunningProvider(tmp_path / "provider") as running:
        yield running


@pytest.fixture
def sink(tmp_path: Path) -> Iterator[RunningMailsink]:
    with RunningMailsink(tmp_path / "mails") as running:
        yield running


async def faults(url: str) -> set[str]:
    """What the provider at this address does wrong."""
    async with aiohttp.ClientSession() as session, session.get(f"{url}/faults") as answer:
        return {name for name, value in (await answer.json()).items() if value}


async def test_an_order_is_placed_from_the_documentation(
    stack: NativeStack, page: Page, tokens: Tokens, keep: Keep
) -> None:
    await page.open(f"{stack.url('edge')}/docs")
    await page.until("document.getElementById('token')?.value")
    customer = await page.run("document.getElementById('token').value")
    for operation, token, status in (("put_product", tokens.of(ADMIN, ADMIN), 200), ("place_order", customer, 202)):
        await page.run(f"document.getElementById('token').value = '{token}'")
        await page.click(f"#{operation} summary")
        await page.click(f"#{operation} button")
        await page.until(f"document.querySelector('#{operation} form pre').innerText.startsWith('{status}')")
    await page.run("document.getElementById('place_order').scrollIntoView()")
    keep("docs", await page.picture(DESK))
    await page.click("#read_order summary")
    await page.click("#read_order button")
    await page.until("document.querySelector('#read_order form pre').innerText.startsWith('200')")


async def test_the_providers_faults_are_switches(page: Page, provider: RunningProvider, keep: Keep) -> None:
    await page.open(provider.url)
    await page.click("#decline_rate")
    await eventually(lambda: faults(provider.url), lambda found: found == {"decline_rate"})
    keep("provider", await page.picture(DESK))
    await page.click("#decline_rate")
    await eventually(lambda: faults(provider.url), lambda found: found == set())


@pytest.mark.parametrize(("button", "title"), [("true", "Payment confirmed"), ("false", "Payment rejected")])
async def test_a_customer_decides_on_the_banks_page(
    page: Page, provider: RunningProvider, keep: Keep, button: str, title: str
) -> None:
    body = {"amount_cents": 1250, "currency": "EUR", "payment_token": "tok_3ds"}
    async with (
        aiohttp.ClientSession(provider.url, headers={"Idempotency-Key": "order-1"}) as session,
        session.post("/v1/charges", json=body) as response,
    ):
        charge = await response.json()
    await page.open(f"{provider.url}/bank/{charge['id']}")
    await page.until("document.querySelector('form')")
    keep(f"bank-{button}-before", await page.picture(PHONE, dark=button == "false"))
    await page.click(f"button[value={button}]")
    await page.until(f"document.querySelector('h1')?.innerText === '{title}'")
    keep(f"bank-{button}-after", await page.picture(PHONE, dark=button == "false"))


async def test_a_mail_is_shown_and_nothing_in_it_runs(page: Page, sink: RunningMailsink, keep: Keep) -> None:
    attack = "<img src=x onerror='window.top.attacked = 1'><script>window.top.attacked = 1</script>"
    async with aiosmtplib.SMTP(hostname="127.0.0.1", port=sink.smtp_port) as smtp:
        for kind in ("plain", "html"):
            mail = EmailMessage()
            mail["From"], mail["To"], mail["Subject"] = "shop@shop.example", "me@shop.example", f"{kind} {attack}"
            mail.set_content(f"Words in it {attack}", subtype=kind)
            await smtp.send_message(mail)
    await page.open(sink.url)
    await page.until("document.querySelectorAll('details').length === 2")
    for number in (1, 2):
        await page.click(f"details:nth-child({number}) summary")
    await page.until("document.querySelector('pre') && document.querySelector('iframe')")
    keep("mails", await page.picture(DESK))
    assert "<script>" in await page.run("document.querySelector('summary').innerText")
    assert await page.run("window.attacked") is None
    page.complaints.clear()  # that the frame's script and picture were refused
