"""What listens on 127.0.0.1 answers on ::1, too, and on no other address; a machine without IPv6 misses nothing."""

import socket
import subprocess
import urllib.request
from collections.abc import Iterator

import pytest

from outside.privileges import require_root
from quicksand.base import addresses
from quicksand.base.checkout import INFRA, PYTHON
from quicksand.base.ports import free_base
from quicksand.base.waiting import until
from quicksand.runtimes.native import NativeStack, processes

SCRIPT = str(INFRA / "localhost" / "localhost")
WITHOUT_IPV6 = 'ip link set lo up && echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6 && exec "$@"'


@pytest.fixture
def port() -> int:
    return free_base()


@pytest.fixture
def listening(port: int) -> Iterator[subprocess.Popen[bytes]]:
    with subprocess.Popen([SCRIPT, "listen", "80", str(port), str(port + 1)]) as process:
        assert until(lambda: check(port), 10)
        yield process
        process.terminate()


def check(port: int, *before: str) -> bool:
    return subprocess.run([*before, SCRIPT, "check", str(port)], check=False).returncode == 0


def listeners(process: subprocess.Popen[bytes]) -> set[str]:
    """The addresses on which it listens."""
    lines = subprocess.check_output(["ss", "--listening", "--tcp", "--numeric", "--processes"], text=True).splitlines()
    return {line.split()[3] for line in lines if f"pid={process.pid}," in line}


def test_only_the_second_loopback_is_listened_on(port: int, listening: subprocess.Popen[bytes]) -> None:
    assert listeners(listening) == {f"[::1]:{port}", f"[::1]:{port + 1}"}
    assert not check(port + 2)


def test_a_port_that_somebody_has_there_is_left_to_them(port: int) -> None:
    command = [SCRIPT, "listen", str(port), str(port + 1)]
    with socket.create_server(("::1", port), family=socket.AF_INET6), subprocess.Popen(command) as process:
        assert until(lambda: check(port + 1), 10)
        assert listeners(process) == {f"[::1]:{port + 1}"}
        process.terminate()


@pytest.mark.slow
def test_a_machine_without_ipv6_misses_nothing(port: int) -> None:
    without = ["unshare", "--net", "sh", "-c", WITHOUT_IPV6, "sh"]
    require_root("makes a network without IPv6", *without, "true")
    with subprocess.Popen([*without, SCRIPT, "listen", str(port)]) as process:
        assert check(port, *without)
        assert process.poll() is None
        process.terminate()
    look = f"from quicksand.base.ports import taken; assert not taken({port})"
    subprocess.run([*without, PYTHON, "-c", look], check=True)


def test_nothing_of_a_stack_listens_for_other_machines(stack: NativeStack) -> None:
    ours = {f"pid={pid}," for pid in processes.of_directory(stack.layout.root)}
    lines = subprocess.check_output(["ss", "-Hltnp"], text=True).splitlines()
    places = {line.split()[3] for line in lines if any(pid in line for pid in ours)}
    assert len(places) >= len(stack.published)
    assert {place.rpartition(":")[0] for place in places} <= {"127.0.0.1", "[::1]"}


def test_every_page_for_people_is_on_both_loopbacks(stack: NativeStack) -> None:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    for name in addresses.URLS.keys() & stack.published.keys():
        with opener.open(f"http://[::1]:{stack.published[name]}/") as answer:
            assert answer.status == 200, name
