"""A full disk or memory is what `up` says, whoever is the first to stumble over it."""

import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from outside.privileges import require_root
from quicksand.base.checkout import PYTHON
from quicksand.base.waiting import until
from quicksand.ops.doctor.broker import findings
from quicksand.runtimes.native import NativeStack, StackError, lifecycle, patroni, rabbitmq
from quicksand.runtimes.native.layout import Layout
from quicksand.stack import READY_SECONDS
from quicksand.stack.alarms import first_alarm
from quicksand.topology.management import Management

NO_DISK, DISK = ("set_disk_free_limit", "1000000GB"), ("set_disk_free_limit", "512MiB")


@pytest.fixture
def broker(stack: NativeStack) -> Iterator[NativeStack]:
    """A stack whose broker has enough of everything again afterwards."""
    yield stack
    for words in (DISK, rabbitmq.MEMORY):
        stack.control("rabbitmq", *words)
    assert until(stack.check("rabbitmq"), READY_SECONDS)
    lifecycle.up(stack.layout, stack.plan, print)


@pytest.mark.long
@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        (NO_DISK, r"^rabbitmq takes no messages, because its disk is full: \d+ MB are free, and it keeps 1000000000 "),
        (rabbitmq.NO_MEMORY, r"^rabbitmq takes no messages, because its memory is full: it uses \d+ MB and may use 0"),
    ],
)
def test_an_alarm_of_the_broker_is_named(broker: NativeStack, words: tuple[str, ...], sentence: str) -> None:
    broker.control("rabbitmq", *words)
    assert until(lambda: not broker.is_ready("rabbitmq"), READY_SECONDS)
    pid = broker.pid("rabbitmq")
    with pytest.raises(StackError, match=sentence):
        lifecycle.up(broker.layout, broker.plan, print)
    assert broker.pid("rabbitmq") == pid  # consumers may still empty it


@pytest.mark.long
@pytest.mark.parametrize(
    ("words", "undone", "resource"), [(NO_DISK, DISK, "disk"), (rabbitmq.NO_MEMORY, rabbitmq.MEMORY, "memory")]
)
def test_doctor_sees_an_alarm_and_its_end_as_early_as_the_health_check(broker, words, undone, resource):
    management = Management(broker.url("rabbitmq"), "topology", broker.secret("topology"))
    broker.control("rabbitmq", *words)
    assert until(lambda: not broker.is_ready("rabbitmq"), READY_SECONDS)
    assert f"takes no messages, because its {resource} is full" in str(findings(management))

    assert until(lambda: f"its {resource} is" in first_alarm(management.get("nodes")), READY_SECONDS)
    assert re.search(r"is full: .*\d+ MB", str(findings(management)))

    broker.control("rabbitmq", *undone)
    assert until(broker.check("rabbitmq"), READY_SECONDS)
    assert findings(management) == []


@pytest.mark.slow
def test_a_full_disk_is_named(tmp_path: Path) -> None:
    """One of 100 KB, which only this command sees."""
    require_root("mounts a small disk", "unshare", "--mount", "true")
    installed = patroni.interpreter(Layout.of("unit")).parents[1]
    script = (
        'mount -t tmpfs -o size=100k,mode=755 none "$1" && ln -s "$2" "$1" && exec "$3" -m quicksand.ops.lifecycle up'
    )
    environment = {**os.environ, "QUICKSAND_STATE": str(tmp_path), "STACK": "unit", "RUNTIME": "native"}
    command: list[str | Path] = ["unshare", "--mount", "sh", "-c", script, "sh", tmp_path, installed, PYTHON]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert done.stderr.startswith(f"the disk of {tmp_path}/unit is full (0 MB free): make room, then: quicksand up\n")
