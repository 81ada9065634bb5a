"""The project with both engines, running natively and under Compose."""

import json
import os
from dataclasses import dataclass
from uuid import uuid4

import aiohttp
import pytest

from docker_compose.live.conftest import have_images
from gateways.parties import Localstripe
from installed.conftest import User
from outside.waiting import eventually
from quicksand.base.ports import Ports, free_base
from quicksand.runtimes.docker import images
from templates.conftest import NAME

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

HOLDS = "every invariant holds"


@dataclass
class Hotel:
    operator: User
    ports: Ports
    token: str

    async def request(self, method, path, body=None, to="edge"):
        headers = {"Authorization": f"Bearer {self.token}", "Idempotency-Key": str(uuid4())}
        url = f"http://127.0.0.1:{self.ports[to]}{path}"
        async with aiohttp.request(method, url, json=body, headers=headers, raise_for_status=True) as response:
            return await response.json()

    async def book(self, **fields):
        return (await self.request("POST", "/bookings", {"slot": uuid4().hex, **fields}))["id"]

    async def shows(self, path, value):
        """Wait until the response has this string."""
        await eventually(
            lambda: self.request("GET", path),
            lambda body: f'"{value}"' in json.dumps(body),
            seconds=180,
            poll_seconds=0.5,
        )

    async def payment(self, booking, value):
        await self.shows(f"/billing?booking_id={booking}", value)


def test_the_starters_saga_passes_its_tests(reader):
    reader.having(*reader.program, TEST_STACK=f"{NAME}-saga").types("test", "tests/test_saga.py")


@pytest.fixture(scope="module", params=["native", "compose"])
def hotel(request, reader):
    base = free_base()
    operator = reader.having(*reader.program, RUNTIME=request.param, BASE_PORT=str(base))
    if request.param == "compose":
        have_images()
        operator = operator.having(*reader.program, IMAGE_SET=os.environ["IMAGE_SET"])
    try:
        operator.types("up")
        yield Hotel(operator, Ports(base), operator.types("token", "ann").strip())
    finally:
        operator.types("down", "--volumes")
        if request.param == "compose":
            images.remove_built(f"{NAME}-hotel")


def test_the_demo_passes(hotel):
    assert HOLDS in hotel.operator.types("demo")


async def test_a_booking_is_confirmed_at_the_bank_emailed_and_refunded(hotel):
    booking = await hotel.book(payment_token="tok_3ds", hours="0.50")
    await hotel.payment(booking, "customer")
    charge = await hotel.request("GET", f"/v1/charges/{booking}", to="provider")
    await hotel.request("POST", f"/bank/{charge['id']}", {"confirmed": True}, to="provider")
    await hotel.payment(booking, "captured")
    await hotel.shows(f"/mail?booking_id={booking}", "sent")
    await hotel.request("POST", f"/bookings/{booking}/cancel")
    await hotel.payment(booking, "refunded")

    assert charge["amount_cents"] == 2000
    webhooks = "SELECT subject FROM inbox WHERE type LIKE '%charge.updated'"
    assert booking in hotel.operator.types("admin", "primary", "-d", "billing", "-Atc", webhooks)


async def test_a_decline_cancels_the_booking(hotel):
    await hotel.shows(f"/bookings/{await hotel.book(payment_token='tok_declined')}", "cancelled")


async def test_a_failed_email_can_be_resent(hotel):
    booking = await hotel.book(email="no address")
    await hotel.shows(f"/mail?booking_id={booking}", "failed")
    assert "1 queued again" in hotel.operator.types("resend", booking, "--to", "ann@example.com", "--by", "sam")
    await hotel.shows(f"/mail?booking_id={booking}", "sent")


async def test_verify_finds_a_double_charge_and_reconcile_refunds_it(hotel):
    types = hotel.operator.types
    await hotel.payment(await hotel.book(), "captured")
    charge = {"amount_cents": 4000, "currency": "EUR", "payment_token": "tok_ok"}
    await hotel.request("POST", "/v1/charges", charge, to="provider")  # as a retry under a new idempotency key would

    assert "the provider keeps 40.00 EUR instead of 0.00 EUR" in types("verify", status=1)
    assert "to be paid back" in types("reconcile", status=1)
    assert "paid back now" in types("reconcile", "--apply")
    assert HOLDS in types("verify")


async def test_an_invoice_run_that_waits_for_the_rate_limit_gives_up_no_card(hotel):
    """It takes a minute. The shop gives a charge up after 30 s."""
    await hotel.request("PUT", "/faults", {"requests_per_second": 1}, to="provider")
    try:
        for booking in [await hotel.book() for _ in range(60)]:
            await hotel.payment(booking, "captured")
    finally:
        await hotel.request("PUT", "/faults", {}, to="provider")


@pytest.mark.parametrize("hotel", ["native"], indirect=True, scope="module")
def test_the_engines_drill_passes(hotel):
    hotel.operator.types("drill", "provider-down")


@pytest.mark.parametrize("hotel", ["native"], indirect=True, scope="module")
async def test_stripe_is_switched_on_as_in_the_shop(hotel, tmp_path):
    """The last test of its stack, whose ledger is incomplete without this account."""
    async with aiohttp.ClientSession() as session:
        with Localstripe.running(tmp_path) as url:
            stripe = Localstripe(url, session)
            settings = {"PROVIDER": "stripe", "STRIPE_API_BASE": url, "STRIPE_API_KEY": stripe.api_key()}
            settings |= {"EFFECT_TIMEOUT_SECONDS": "10", "EFFECT_LEASE_SECONDS": "15"}
            hotel.operator.types("up", *(f"--set=billing.QS_{name}={value}" for name, value in settings.items()))

            await hotel.payment(await hotel.book(payment_token=await stripe.token("pays")), "captured")

            ledger = {"STRIPE_LEDGER_URL": url, "STRIPE_LEDGER_KEY": stripe.api_key()}
            assert HOLDS in hotel.operator.having(*hotel.operator.program, **ledger).types("verify")


def test_the_compose_files_for_stripe_and_smtp_fit_the_project(reader, tmp_path):
    files = "docker-compose.yml:infra/compose/stripe.compose.yml:infra/compose/smtp.compose.yml"
    docker = reader.having("docker", COMPOSE_FILE=files, STRIPE_SECRETS=str(tmp_path), QS_SMTP_HOST="smtp.example.com")

    services = json.loads(docker.types("compose", "config", "--format=json"))["services"]

    assert services["billing"]["environment"]["QS_PROVIDER"] == "stripe"
    assert services["mail"]["environment"]["QS_SMTP_HOST"] == "smtp.example.com"
