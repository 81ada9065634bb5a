"""Logging: one JSON object a line, which names what was worked on and no secret."""

import json
import os
import pty
import subprocess
import sys
from contextlib import suppress
from typing import Any

import pytest

from outside.collector import Collector

SCRIPT = """
import asyncio, logging, uuid
from chassis.telemetry.logging import bound, configure, get_logger
from chassis_kit import AllSettings

configure("maker", "info")
log = get_logger()
log.info("plain", number=1)
log.debug("too quiet")
with bound(order_id=uuid.UUID(int=1), event_id="e"):
    log.warning("inside")
    with bound(correlation_id="c"):
        logging.getLogger("a.library").warning("its %s", "words")
    async def other():
        log.info("in a task")
    asyncio.run(other())
log.info("outside")
log.error("to ann@a.example", error=KeyError("ann@b.example"), more=[{"to": "x\\nann@c.example"}], node="rabbit@one")
logging.getLogger("a.library").error("550 <%s>", "ann@d.example", exc_info=ValueError('"ann x"@e.example'))
try:
    raise LookupError("two\\nlines")
except LookupError as error:
    log.error("failed", exc_info=error)
for name in ("aio_pika", "uvicorn", "sqlalchemy", "alembic"):
    logging.getLogger(name + ".inner").info("too loud")
settings = AllSettings.flat(dict(
    http_port=1, internal_port=2, database_hosts="a:1", database_name="d", database_user="u",
    database_password="s3cret", broker_host="b", broker_user="u", broker_password="s3cret",
    redis_host="r", redis_user="u", redis_password="s3cret",
))
log.info("settings", settings=settings, password=settings.broker.password, all=settings.model_dump())
"""
COUNTED = """
import logging, sys
from prometheus_client import generate_latest
from chassis.telemetry import configure, get_logger

configure("maker", "info")
log = get_logger()
log.info("no problem")
for address in ("a@home.example", "b@home.example"):
    log.warning("a handler raised", error=repr(KeyError(address)))
    logging.getLogger("library.part").error("nobody is at %s", address)
log.error("failed", exc_info=TimeoutError())
for number in range(100):
    log.warning(f"kind {number}")
print(generate_latest().decode(), file=sys.stderr)
"""
EXPORTED = """
import asyncio, logging, sys, uuid
from opentelemetry.trace import SpanKind
from chassis.telemetry import bound, configure, get_logger, log_export, tracing

configure("maker", "info", tracing.name_trace)
tracing.start("maker", sys.argv[1])
log_export.start("maker", sys.argv[1])
log_export.STOP_SECONDS = float(sys.argv[2])
with tracing.span("work", SpanKind.INTERNAL, None, {}), bound(subject=uuid.UUID(int=1)):
    get_logger().warning("inside", tries=2)
logging.getLogger("library").error("failed", exc_info=LookupError("nothing"))
logging.getLogger("opentelemetry.exporter").error("the export failed")
asyncio.run(log_export.stop())
"""


@pytest.fixture(scope="module")
def output() -> str:
    """What a process prints that logs all kinds of things."""
    return subprocess.run([sys.executable, "-c", SCRIPT], capture_output=True, text=True, check=True).stdout


@pytest.fixture(scope="module")
def lines(output: str) -> dict[str, dict[str, Any]]:
    """Its lines, by their event; each is a JSON object."""
    found = [json.loads(line) for line in output.splitlines()]
    return {line["event"]: line for line in found}


def test_a_line_says_when_who_how_bad_and_what(lines: dict[str, dict[str, Any]]) -> None:
    line = lines["plain"]
    assert (line["service"], line["level"], line["number"]) == ("maker", "info", 1)
    assert line["time"].endswith("Z")


def test_a_line_carries_what_is_bound_while_it_is_bound(lines: dict[str, dict[str, Any]]) -> None:
    order = "00000000-0000-0000-0000-000000000001"
    assert (lines["inside"]["order_id"], lines["inside"]["event_id"]) == (order, "e")
    assert lines["in a task"]["order_id"] == order
    assert "order_id" not in lines["outside"]


def test_a_librarys_line_looks_like_ours_and_carries_the_same(lines: dict[str, dict[str, Any]]) -> None:
    line = lines["its words"]
    assert (line["service"], line["level"], line["correlation_id"], line["event_id"]) == ("maker", "warning", "c", "e")
    assert "time" in line


def test_an_exception_is_one_line(lines: dict[str, dict[str, Any]]) -> None:
    assert "LookupError: two\nlines" in lines["failed"]["exception"]


def test_what_is_below_the_level_or_chatter_of_libraries_is_not_written(lines: dict[str, dict[str, Any]]) -> None:
    assert not {"too quiet", "too loud"} & set(lines)


def test_addresses_are_masked_in_every_field(output, lines):
    line = lines["to ***@a.example"]
    assert line["error"] == "***@b.example'"
    assert (line["more"], line["node"]) == ([{"to": "x\n***@c.example"}], "rabbit@one")
    assert lines["550 <***@d.example>"]["exception"] == "ValueError: ***@e.example"
    assert "ann@" not in output


def test_a_secret_is_never_printed(output: str) -> None:
    assert '"settings"' in output
    assert "s3cret" not in output


def test_warnings_and_errors_are_counted_by_kind_without_their_messages() -> None:
    metrics = subprocess.run([sys.executable, "-c", COUNTED], capture_output=True, text=True, check=True).stderr
    counted = [line.removeprefix("log_problems_total") for line in metrics.splitlines() if line.startswith("log_")]
    assert {
        '{error="KeyError",event="a handler raised"} 2.0',
        '{error="",event="library"} 2.0',
        '{error="TimeoutError",event="failed"} 1.0',
        '{error="",event="other"} 73.0',
    } < set(counted)
    assert "home.example" not in metrics
    assert "no problem" not in metrics


def exported(port: int, stop_seconds: float) -> dict[str, dict[str, Any]]:
    """What a process prints that sends its lines to this port, by their event."""
    command = [sys.executable, "-c", EXPORTED, f"http://127.0.0.1:{port}", str(stop_seconds)]
    output = subprocess.run(command, capture_output=True, text=True, check=True, timeout=120).stdout
    return {line["event"]: line for line in map(json.loads, output.splitlines())}


def test_a_collector_gets_every_line_with_its_trace_but_not_the_failures_of_the_export() -> None:
    with Collector() as collector:
        printed = exported(collector.port, 60)
        inside, failed = collector.lines()
    assert (inside.service, inside.level, inside.words) == ("maker", "warning", "inside")
    assert inside.trace_id == printed["inside"]["trace_id"]
    assert inside.attributes == {"subject": "00000000-0000-0000-0000-000000000001", "tries": 2}
    assert "LookupError: nothing" in str(failed.attributes["exception"])
    assert "the export failed" in printed


def test_a_collector_that_is_away_costs_no_line_of_the_output() -> None:
    with Collector() as gone:
        port = gone.port
    assert {"inside", "failed"} <= set(exported(port, 0.1))


RAISING = """
import asyncio, json, logging
from chassis.telemetry import configure, get_logger

async def route():
    json.loads("ann@a.example")

configure("maker", "info")
logging.getLogger("a.library").warning("its words")
try:
    asyncio.run(route())
except ValueError as error:
    get_logger().error("failed", to="ann@b.example", exc_info=error)
"""


def on_a_terminal(directory, environment):
    (directory / "mine.py").write_text(RAISING)
    screen, terminal = pty.openpty()
    variables, shown = os.environ | {"ENVIRONMENT": environment}, b""
    with subprocess.Popen([sys.executable, directory / "mine.py"], stdout=terminal, env=variables):
        os.close(terminal)
        with suppress(OSError):  # a terminal's end
            while more := os.read(screen, 1000):
                shown += more
    os.close(screen)
    return shown.decode().splitlines()


def test_a_terminal_gets_text_in_which_the_own_frames_stand_out(tmp_path):
    library, failed, *traceback = on_a_terminal(tmp_path, "development")
    assert library.endswith(" warning maker: its words")
    assert failed.endswith(" error   maker: failed to=***@b.example")
    frames = [line.split()[-1] if "File" in line else "folded" for line in traceback if "File" in line or "[fr" in line]
    assert frames == ["<module>", "folded", "route", "folded", "raw_decode"]
    assert traceback[-1].startswith("    json.decoder.JSONDecodeError")


def test_in_production_a_terminal_gets_json(tmp_path):
    assert [json.loads(line)["event"] for line in on_a_terminal(tmp_path, "production")] == ["its words", "failed"]
