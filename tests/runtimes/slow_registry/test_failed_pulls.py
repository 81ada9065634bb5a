"""A failed pull ends a command with one sentence that names the cause. Each engine words its errors differently."""

import os
import re
import shlex
import signal
import sys

import pytest

from outside.certificates import Authority
from quicksand.base.checkout import CHECKOUT
from slow_registry.host import new_host
from slow_registry.hub import HOST_NAME

pytestmark = pytest.mark.long

# These commands end before they read much of a clone, so this checkout's environment saves installing another one.
QUICKSAND = f"cd {shlex.quote(str(CHECKOUT))} && STACK=pulling {shlex.quote(sys.executable)} -m quicksand"
COMMANDS = ("up --runtime compose", "swarm up")


@pytest.fixture(params=["installed", "newest"])
def engine(request):
    return request.getfixturevalue("newest_engine") if request.param == "newest" else None


@pytest.fixture
def host(registry, engine):
    with new_host(registry, engine) as host:
        yield host


def error_of(host, command):
    """Return what a failing command prints after it has begun to pull, without the progress."""
    output = host.run(f"{QUICKSAND} {command}", status=1)
    after = re.split(r"(?m)^pulling \S+, .*\n", output)[1]
    [sentence] = [line for line in after.splitlines() if not line.startswith(" ")]
    return sentence


def test_stopped_registry(host):
    host.hub.stop()
    for command in COMMANDS:
        assert re.fullmatch(r"the Docker engine cannot reach the registry .*offline/build'?", error_of(host, command))


def test_rate_limit(host):
    host.hub.is_rate_limited = True
    for command in COMMANDS:
        assert re.match(r"the registry's rate limit is reached .*docker login", error_of(host, command))


def test_certificate_of_a_proxy(host, tmp_path):
    host.hub.tls = Authority(tmp_path).issue(host_name=HOST_NAME).serving()
    assert re.match(r"the Docker engine rejects the registry's certificate .*its CA", error_of(host, COMMANDS[0]))


def test_full_disk_is_no_reason_for_the_native_runtime(registry, engine):
    with new_host(registry, engine, disk="20m") as host:
        assert error_of(host, "up").startswith("the Docker engine's disk is full")


def test_unknown_tag_is_no_reason_for_the_native_runtime(host):
    output = host.run(f"export IMAGE_REDIS=redis:0.0 && {QUICKSAND} up", status=1)
    assert output.splitlines()[-1].startswith("the registry does not have redis:0.0")


def test_stalled_pull_shows_progress_and_ends_on_ctrl_c(host):
    host.hub.sends_layers.clear()
    with host.start(f"{QUICKSAND} up", start_new_session=True) as up:
        progress = next(line for line in up.stdout if re.match(r" +\d+ s: ", line))
        os.killpg(up.pid, signal.SIGINT)
        rest = up.stdout.read()
    assert re.search(r"0 of \d+ images, 0 of \d+ layers", progress)
    assert rest.startswith("interrupted")
    assert "docker pull" not in host.run("ps -eo args")
