"""A bug is one error with its exception, an outage is none, and both go through `logging`."""

import json
import smtplib
import socket
import subprocess
import sys

import aiohttp
import asyncpg
import pytest
import requests
from sqlalchemy import event
from sqlalchemy.exc import DBAPIError
from structlog.testing import capture_logs

import redis
from chassis.effects import RetryableError
from chassis.resilience.policy import OpenError
from chassis.telemetry import failures, log_failure
from chassis.telemetry.masking import mask_rows
from chassis.telemetry.problems import _error_class
from chassis.telemetry.transient import is_transient

TRACKED = """
import json, logging, sys
from chassis.telemetry import configure, get_logger

class Tracker(logging.Handler):
    def emit(self, record):
        kind = record.exc_info and record.exc_info[0].__name__
        seen = [record.name, record.levelname, kind, getattr(record, "to", None), self.format(record).splitlines()[-1]]
        print(json.dumps(seen), file=sys.stderr)

logging.basicConfig()
logging.getLogger().addHandler(Tracker())
configure("maker", "info")
get_logger().info("frequent")
get_logger().warning("100%s", to="ann@a.example", name="reserved", args=1)
try:
    raise ValueError("no ann@b.example")
except ValueError:
    get_logger().exception("failed")
logging.getLogger("aiormq.connection").error("lost")
logging.getLogger("asyncio").error("never retrieved", exc_info=ConnectionResetError())
logging.getLogger("asyncio").error("never retrieved", exc_info=KeyError())
logging.getLogger(__name__).disabled = True  # as by `dictConfig`
get_logger().error("still printed", exc_info=ValueError("DETAIL:  Failing row contains (1, Ann\\nSmith)."))
"""


def test_a_handler_of_the_service_gets_masked_warnings_and_errors_and_each_line_is_printed_once():
    done = subprocess.run([sys.executable, "-c", TRACKED], capture_output=True, text=True, check=True)
    assert [json.loads(line) for line in done.stderr.splitlines()] == [
        ["__main__", "WARNING", None, "***@a.example", "100%s"],
        ["__main__", "ERROR", "ValueError", None, "ValueError: no ***@b.example"],
        ["aiormq.connection", "WARNING", None, None, "lost"],
        ["asyncio", "WARNING", "ConnectionResetError", None, "ConnectionResetError"],
        ["asyncio", "ERROR", "KeyError", None, "KeyError"],
    ]
    levels = [json.loads(line)["level"] for line in done.stdout.splitlines()]
    assert levels == ["info", "warning", "error", "warning", "warning", "error", "error"]
    assert "Smith" not in done.stdout


def test_an_outage_is_told_from_a_bug():
    outages = [
        TimeoutError(),
        socket.gaierror(),
        RetryableError("later"),
        OpenError("open"),
        redis.ConnectionError(),
        aiohttp.ServerDisconnectedError(),
        aiohttp.ClientResponseError(None, (), status=503),
        DBAPIError(None, None, asyncpg.DeadlockDetectedError()),
    ]
    bugs = [
        KeyError(),
        FileNotFoundError(),
        requests.exceptions.MissingSchema(),
        smtplib.SMTPAuthenticationError(535, b""),
        aiohttp.ClientResponseError(None, (), status=401),
        DBAPIError(None, None, asyncpg.UndefinedColumnError()),
        ExceptionGroup("", [TimeoutError(), KeyError()]),
    ]
    assert [*filter(is_transient, outages + bugs)] == outages


def test_each_bug_is_an_error_once_in_a_while(monkeypatch):
    def level(work, **fields):
        with pytest.raises(KeyError) as raised:
            work()
        with capture_logs() as lines:
            log_failure("failed", raised.value, **fields)
        return lines[0]["log_level"]

    def bug():
        raise KeyError

    assert [level(bug, subject=1), level(bug, subject=2)] == ["error", "warning"]
    assert [level({}.popitem), level(bug, timer="another")] == ["error", "error"]
    monkeypatch.setattr(failures, "REPEAT_SECONDS", 0)
    assert level(bug) == "error"


def test_an_exception_of_any_name_is_counted_by_its_class():
    traceback = "Traceback (most recent call last):\n  File x\nsqlalchemy.exc.NoResultFound: none\nAnn: more"
    assert _error_class({"exception": traceback}) == "NoResultFound"
    assert _error_class({"error": "NoResultFound: none", "raised_at": "x:1"}) == "NoResultFound"


async def test_a_listener_that_turns_off_batching_is_named_once(lone):
    def comment(*_):
        pass

    event.listen(lone.engines["api"].sync_engine, "before_cursor_execute", comment)
    with capture_logs() as lines:
        assert [lone.groups_commands, lone.groups_commands] == [False, False]
    assert [line["listener"].rpartition(".")[2] for line in lines] == ["comment"]


@pytest.mark.parametrize(
    ("detail", "kept"),
    [
        ("Key (phone)=(555) already exists.", "Key (phone)="),
        ("Fehlgeschlagene Zeile enthält (1, 555).", "Fehlgeschlagene Zeile enthält "),
        ("Schlüssel »(phone)=(555)« existiert bereits.", "Schlüssel »"),
    ],
)
def test_a_quoted_row_is_masked_in_any_language(detail, kept):
    assert (
        mask_rows(f"violation\nDETAIL:  {detail}\n[SQL: INSERT]") == f"violation\nDETAIL:  {kept}(***).\n[SQL: INSERT]"
    )
