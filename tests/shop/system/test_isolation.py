"""Calls reach their fakes, and no connection leaves the in-process system."""

import asyncio
import socket
from types import SimpleNamespace

import pytest

from chassis.effects import RetryableError
from quicksand.base.errors import StackError
from quicksand.system import network
from quicksand.system.fakes import Fakes
from quicksand.system.host import hosted
from quicksand.system.storage import Storage
from quicksand.system.system import started


class Client:
    __slots__ = ("_url", "charges")

    def __init__(self):
        self._url, self.charges = "", None

    async def send(self, _):
        return self._url

    async def __call__(self):
        return "real"

    def upload(self, _):
        return "real"


class Fake(Client):
    def __init__(self):
        self.sent, self.charges = [], SimpleNamespace(create=lambda: "fake")

    async def send(self, what):
        self.sent.append(what)

    async def __call__(self):
        return "fake"

    def upload(self, what):
        self.sent.append(what)


def faked(client):
    fakes = Fakes()
    fakes.redirect("door", client)
    fakes.add(Fake())
    return fakes


@pytest.fixture
def address():
    """Of a server that must get no connection."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield server.getsockname()
        server.settimeout(0)
        with pytest.raises(BlockingIOError):
            server.accept()


@pytest.mark.parametrize(("fault", "arrived"), [("request lost", 0), ("response lost", 1), ("request delayed", 1)])
async def test_a_blocking_call_meets_the_faults_of_the_network(fault, arrived):
    fakes = faked(client := Client())
    fakes.fault = fault
    client.upload("on the event loop")
    with pytest.raises(RetryableError):
        await asyncio.to_thread(client.upload, "in a thread")
    if fakes.delayed:
        await fakes.delayed()
    assert client.sent.count("in a thread") == arrived


async def test_attributes_and_calls_are_the_fakes():
    faked(client := Client())
    assert [client.charges.create(), await client()] == ["fake", "fake"]


async def test_a_method_that_was_bound_before_gets_a_sentence():
    send = (client := Client()).send
    fakes = faked(client)
    await send("key")
    with pytest.raises(StackError, match="door has bypassed the fake of Client"):
        fakes.check()


async def test_a_fault_can_hit_a_later_call():
    fakes = faked(client := Client())
    fakes.fault, fakes.nth = "request lost", 2
    await client.send("create")
    with pytest.raises(RetryableError):
        await client.send("confirm")
    assert client.sent == ["create"]


def test_the_port_of_postgres_is_closed_on_other_hosts(address, tmp_path):
    with network.closed([(str(tmp_path), address[1])], print), pytest.raises(OSError, match="has no network"):
        socket.create_connection(address)


def test_postgres_can_be_reached_by_name():
    with socket.create_server(("127.0.0.1", 0)) as server:
        node = "localhost", server.getsockname()[1]
        with network.closed([node], pytest.fail):
            socket.create_connection(node).close()


async def test_a_task_that_outlives_its_step_stays_guarded(address):
    with network.closed([], print):
        task = asyncio.create_task(asyncio.open_connection(*address))
    with pytest.raises(OSError, match="has no network"):
        await task


async def test_a_thread_cannot_connect_between_steps(system_host, address):
    with pytest.raises(StackError, match="a thread has tried to connect"):
        async with started(system_host):
            await asyncio.gather(asyncio.to_thread(socket.create_connection, address), return_exceptions=True)


@pytest.mark.usefixtures("system")
def test_the_fixture_guards_its_test():
    assert network._guards


async def test_the_guard_ends_with_the_fixture():
    with socket.create_server(("127.0.0.1", 0)) as server:
        socket.create_connection(server.getsockname()).close()


@pytest.mark.parametrize(("connects", "sentence"), [(True, "has tried to connect"), (False, "cannot start: Zero")])
async def test_an_error_at_the_start_gets_a_sentence(database_address, address, monkeypatch, connects, sentence):
    monkeypatch.setattr(Storage, "migrate", lambda *_: socket.create_connection(address) if connects else 1 / 0)
    with pytest.raises(StackError, match=f"order {sentence}"):
        async with hosted(database_address):
            pass
