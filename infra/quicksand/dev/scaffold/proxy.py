"""Keeps a debugged service's ports open while its process restarts, so that requests wait instead of failing."""

import socket
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from socketserver import BaseRequestHandler, ThreadingTCPServer
from typing import Any

from quicksand.base.ports import HOST
from quicksand.stack import StackError

POLL_SECONDS = 0.05
READY = b"HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"


class _Proxy(ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = socket.SOMAXCONN
    target: Callable[[], int | None]
    is_health: bool

    def finish_request(self, request: Any, _: Any) -> None:
        with suppress(OSError):
            while (port := self.target()) is None:
                if self.is_health:
                    request.recv(65536)
                    request.sendall(READY)
                    return
                time.sleep(POLL_SECONDS)
            with socket.create_connection((HOST, port)) as service:
                threading.Thread(target=_copy, args=(request, service), daemon=True).start()
                _copy(service, request)


@contextmanager
def forwarding(port: int, target: Callable[[], int | None], *, is_health: bool) -> Iterator[None]:
    """Forward the connections of `port` to the port that `target` returns. Raises `StackError` if `port` is taken.

    While `target` returns `None`, connections wait. Those of a health port get 200, so that the edge keeps its route.
    """
    try:
        proxy = _Proxy((HOST, port), BaseRequestHandler)
    except OSError as error:
        raise StackError(f"cannot listen on {HOST}:{port}: {error.strerror}; end the program that uses it") from None
    with proxy:
        proxy.target, proxy.is_health = target, is_health
        threading.Thread(target=proxy.serve_forever, args=(POLL_SECONDS,), daemon=True).start()
        try:
            yield
        finally:
            proxy.shutdown()


def _copy(source: socket.socket, sink: socket.socket) -> None:
    with suppress(OSError):
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while data := source.recv(65536):
            sink.sendall(data)
    with suppress(OSError):
        sink.shutdown(socket.SHUT_WR)
