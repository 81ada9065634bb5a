"""A read outlasts a crash of its handler in the broker. No request makes one on purpose, so a server imitates it."""

from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from quicksand.base.errors import StackError
from quicksand.clients import broker
from quicksand.clients.http import session
from quicksand.topology import management
from quicksand.topology.management import Management, ManagementError


@contextmanager
def responding(*statuses):
    """The API, and the statuses that it has not sent yet."""
    left = list(statuses)

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(left.pop(0))
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(b"[]")

        do_DELETE = do_GET  # noqa: N815  the library's name

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            yield Management(f"http://127.0.0.1:{server.server_port}", "user", "password"), left
        finally:
            server.shutdown()


@pytest.fixture(autouse=True)
def no_backoff(monkeypatch):
    monkeypatch.setattr(management, "READ_BACKOFF_SECONDS", (0, 0, 0))
    monkeypatch.setattr(broker, "READ_BACKOFF_SECONDS", (0, 0, 0))


def test_a_read_is_retried_after_a_500():
    with responding(500, 500, 500, 200) as (api, _):
        assert api.get("connections") == []


@pytest.mark.parametrize(
    ("method", "statuses"), [("get", [500] * 4), ("get", [404]), ("get", [500, 403]), ("delete", [500])]
)
def test_lasting_and_other_errors_are_reported(method, statuses):
    with responding(*statuses, 200) as (api, left), pytest.raises(ManagementError, match=str(statuses[-1])):
        getattr(api, method)("connections")
    assert left == [200]


async def test_verify_retries_its_read_of_the_queues():
    async with session() as client:
        with responding(500, 500, 500, 200) as (api, _):
            assert await broker.Broker(api.url, client, {}).unacknowledged() == 0
        for statuses in ([500] * 4, [500, 403]):
            with (
                responding(*statuses, 200) as (api, left),
                pytest.raises(StackError, match=f"responded {statuses[-1]}"),
            ):
                await broker.Broker(api.url, client, {}).unacknowledged()
            assert left == [200]
