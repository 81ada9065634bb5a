"""A test with the fixture `party` runs once for each provider in GATEWAYS that has what the test `needs`."""

import inspect
import os

import pytest

from gateways.order import Order
from gateways.parties import CAPABILITIES, PARTIES
from gateways.proxy import Proxy
from gateways.subject import Subject

# Seahaven needs a Python of its own, from micromamba.
STAND_INS = ("fake", "simulator", "localstripe", pytest.param("seahaven", marks=pytest.mark.long))


def pytest_generate_tests(metafunc):
    if "party" not in metafunc.fixturenames:
        return
    chosen = os.environ["GATEWAYS"].split(",") if os.environ.get("GATEWAYS") else []
    if unknown := [name for name in chosen if name not in PARTIES]:
        raise pytest.UsageError(f"GATEWAYS has '{unknown[0]}': choose from {', '.join(PARTIES)}")
    metafunc.parametrize("party", chosen or STAND_INS, indirect=True, scope="session")


def pytest_collection_modifyitems(config, items):
    lacking = [item for item in items if not _is_possible(item)]
    config.hook.pytest_deselected(items=lacking)
    items[:] = [item for item in items if _is_possible(item)]


def _is_possible(item):
    needed = {name for marker in item.iter_markers("needs") for name in marker.args}
    if "party" in getattr(item, "fixturenames", ()) and "proxy" in inspect.signature(item.function).parameters:
        needed.add("http")
    assert needed <= CAPABILITIES.keys(), item.nodeid
    return not needed or needed <= PARTIES[item.callspec.params["party"]].can


@pytest.fixture(scope="session")
def party(request, session, tmp_path_factory):
    kind = PARTIES[request.param]
    with kind.running(tmp_path_factory.mktemp(request.param)) as url:
        yield kind(url, session)


@pytest.fixture
async def proxy(party, session):
    async with Proxy(party.url, session, party.script()) as proxy:
        yield proxy
    assert proxy.unused == []


@pytest.fixture
async def gateway(party, proxy):
    async with party.gateway(proxy.url) as gateway:
        yield gateway


@pytest.fixture
def order_with(party, gateway):
    """Makes an order that is paid with one of the party's cards."""

    async def make(card, amount_cents=4500, currency="EUR", call="charge", **options):
        body = {"amount_cents": amount_cents, "currency": currency, "payment_token": await party.token(card)}
        return Order(gateway, party, body | options, call=call)

    return make


@pytest.fixture
def subject(system, monkeypatch):
    """A subject that is not charged yet. Only the payment service runs."""
    with system.paused("order"), system.paused("notification"):
        yield Subject(system, monkeypatch)
