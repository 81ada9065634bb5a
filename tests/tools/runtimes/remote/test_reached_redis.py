"""The runtime `reached` controls, freezes and kills a Redis over the network."""

import pytest

from outside.managed import serving
from quicksand.base.errors import StackError
from quicksand.base.ports import HOST
from quicksand.base.waiting import until
from quicksand.runtimes.native.program import installed
from quicksand.runtimes.remote import network_faults
from quicksand.stack import probes
from simulator.testing import free_port


def test_commands_a_freeze_and_a_kill(monkeypatch):
    port, stack = free_port(), network_faults.ReachedStack("ours")
    monkeypatch.setenv("REDIS_ADDRESS", f"{HOST}:{port}")
    monkeypatch.setattr(stack, "secret", lambda _: "right")
    monkeypatch.setattr(probes, "TIMEOUT_SECONDS", 0.2)
    with serving(
        port, installed("redis-server"), "--bind", HOST, "--port", str(port), "--save", "", "--requirepass", "right"
    ):
        assert stack.control("redis", "CONFIG", "SET", "maxmemory", "1") == "OK"
        assert stack.control("redis", "CONFIG", "GET", "maxmemory") == "maxmemory\n1"
        with pytest.raises(StackError, match="unknown command"):
            stack.control("redis", "NONSENSE")
        stack.freeze("redis")
        assert until(lambda: not probes.replies(port, b"AUTH right\r\n", b"+OK"), 30)
        stack.resume("redis")
        assert stack.control("redis", "PING") == "PONG"
        with stack._redis() as client:  # a retried SHUTDOWN would also kill the restarted server
            assert client.connection_pool.make_connection().retry.get_retries() == 0
        stack.kill("redis")
        assert until(lambda: not probes.listens(port), 30)
        with pytest.raises(StackError, match="Redis"):
            stack.kill("redis")
