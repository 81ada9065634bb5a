"""Sentry's and OpenTelemetry's real SDKs in a service's process, with a local receiver."""

import asyncio
import json
import os
import subprocess
import sys

import pytest

from chassis.timers.table import StoredTimer
from outside.collector import Collector

pytestmark = pytest.mark.slow

TRACE, PARENT = "0af7651916cd43dd8448eb211c80319c", "b7ad6b7169203331"
EMAIL, CARD = "ann@home.example", "tok_4242"
BUGS = {"route": "KeyError", "handler": "DataError", "timer": "ValidationError", "perform": "ValueError"}
QUICKSTARTS = """
import sentry_sdk
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor

sentry_sdk.init(traces_sample_rate=1.0, shutdown_timeout=60)
provider = TracerProvider(resource=Resource.create({"service.name": "mine"}))
provider.add_span_processor(BatchSpanProcessor(OTLPSpanExporter()))
trace.set_tracer_provider(provider)
"""
PATIENT = """
import sentry_sdk
tracing.STOP_SECONDS = 60
serve = Service.run
Service.run = lambda self: (serve(self), sentry_sdk.flush(60))
"""
START = """
from chassis.telemetry import configure, get_logger, log_export, sentry, tracing
configure("maker", "info")
sentry.start("development")
tracing.start("maker", "")
log_export.start("maker", "")
get_logger().info("started", traces=bool(tracing.tracer()), logs=bool(log_export._exporting))
"""


def log_of(*arguments, **variables):
    done = subprocess.run(
        [sys.executable, *arguments], env=os.environ | variables, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return [json.loads(line) for line in done.stdout.splitlines()]


@pytest.fixture
def receiver():
    with Collector() as collector:
        yield collector


@pytest.fixture
async def run(lone, lone_sql, lone_settings, database_address, receiver):
    """Runs the service with this setup, and returns its log."""
    given = {"SENTRY_DSN": receiver.sentry_dsn, "OTEL_EXPORTER_OTLP_ENDPOINT": f"http://127.0.0.1:{receiver.port}"}

    async def run(setup, **variables):
        arguments = database_address, lone_settings.name, setup, f"00-{TRACE}-{PARENT}-01", EMAIL, CARD
        return await asyncio.to_thread(log_of, "-m", "chassis_monitored", *arguments, **given, **variables)

    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(StoredTimer.__table__.create)
    yield run
    await lone_sql.execute("DROP TABLE timers")


async def assert_monitored(receiver, log, service):
    """One event for each bug, the service's spans inside the saga's trace, and batching still on."""
    exceptions = [event["exception"]["values"][-1] for event in receiver.sentry_events()]
    assert [exception["type"] for exception in exceptions] == [*BUGS.values()]
    for function, exception in zip(BUGS, exceptions, strict=True):
        assert function in [frame["function"] for frame in exception["stacktrace"]["frames"]]

    spans = await receiver.trace(TRACE)
    names = {span.id: span.name for span in spans}
    assert (len(names), {span.service for span in spans}) == (len(spans), {service})
    assert {(span.name, names.get(span.parent_id, span.parent_id)) for span in spans if "in the" in span.name} == {
        ("in the route", "GET /things"),
        ("in the handler", "process thing.noted.v1"),
        ("in the timer", PARENT),
        ("in the effect", "call test"),
    }
    assert [line["batches"] for line in log if line["event"] == "done"] == [True]


async def test_the_standard_variables_are_enough_and_no_event_has_personal_data(run, receiver):
    log = await run(PATIENT, OTEL_SERVICE_NAME="renamed")

    await assert_monitored(receiver, log, "renamed")
    events = receiver.sentry_events()
    assert [secret for secret in (EMAIL, CARD) if secret in json.dumps(events)] == []
    assert events[-1]["exception"]["values"][-1]["value"] == "cannot charge *** of ***, *** ***"
    assert events[-1]["tags"].keys() >= {"service", "subject", "correlation_id", "effect", "trace_id"}
    assert [line["level"] for line in log if "a timer failed" in line["event"]] == ["error", "warning", "warning"]


async def test_the_quickstarts_of_both_sdks_work_and_sentry_gets_no_personal_data(run, receiver):
    log = await run(QUICKSTARTS)

    await assert_monitored(receiver, log, "mine")
    sent = json.dumps(receiver.sentry_items())
    assert "SELECT" in sent
    assert [secret for secret in (EMAIL, CARD, "Bearer") if secret in sent] == []


@pytest.mark.parametrize("order", ["{init}\n{start}", "{start}\n{init}"], ids=["before the start", "after it"])
def test_a_services_own_hook_runs_and_what_it_adds_is_redacted(receiver, order):
    init = """
def tag(event, hint):
    return event | {"tags": {"mine": "yes"}, "extra": {"card": os.environ["CARD"]}}
sentry_sdk.init(before_send=tag, attach_stacktrace=True)
"""
    script = f"""
import os, sentry_sdk
{order.format(init=init, start=START)}
def charge(card):
    sentry_sdk.add_breadcrumb(message=card)
    sentry_sdk.capture_message("declined")
    sentry_sdk.capture_exception(ValueError(f"cannot charge {{card}}"))
charge(os.environ["CARD"])
sentry_sdk.flush(60)
"""
    log_of("-c", script, SENTRY_DSN=receiver.sentry_dsn, CARD=CARD)
    assert [event["tags"]["mine"] for event in receiver.sentry_events()] == ["yes", "yes"]
    assert CARD not in json.dumps(receiver.sentry_items())


@pytest.mark.parametrize("event_level", [None, 40])
def test_an_error_is_one_event_whatever_sentrys_logging_integration_does(receiver, event_level):
    script = f"""
import sentry_sdk
from sentry_sdk.integrations.logging import LoggingIntegration
sentry_sdk.init(integrations=[LoggingIntegration(event_level={event_level})], auto_enabling_integrations=False)
{START}
get_logger().error("parked")
sentry_sdk.flush(60)
"""
    log_of("-c", script, SENTRY_DSN=receiver.sentry_dsn)
    assert [event["logentry"]["message"] for event in receiver.sentry_events()] == ["parked"]


@pytest.mark.parametrize(
    ("variables", "traces", "logs", "warning"),
    [
        ({"SENTRY_DSN": "nonsense"}, True, False, "SENTRY_DSN is invalid"),
        ({"OTEL_TRACES_EXPORTER": "none", "OTEL_LOGS_EXPORTER": "otlp"}, False, True, None),
        ({"OTEL_SDK_DISABLED": "TRUE", "OTEL_LOGS_EXPORTER": "otlp"}, False, False, None),
        ({"OTEL_EXPORTER_OTLP_PROTOCOL": "grpc"}, False, False, "'otlp_proto_grpc' is not installed"),
    ],
)
def test_the_variables_choose_the_exports_and_a_wrong_one_is_a_warning(receiver, variables, traces, logs, warning):
    endpoint = f"http://127.0.0.1:{receiver.port}"
    *warnings, started = log_of("-c", START, OTEL_EXPORTER_OTLP_ENDPOINT=endpoint, **variables)
    assert (started["traces"], started["logs"]) == (traces, logs)
    assert [warning in line["event"] for line in warnings] == ([True] if warning else [])


async def test_no_span_is_sent_twice_if_the_service_exports_to_the_stacks_collector_itself(run, receiver):
    endpoint = f"start = tracing.start\ntracing.start = lambda name, _: start(name, 'http://127.0.0.1:{receiver.port}')"
    await assert_monitored(receiver, await run(QUICKSTARTS + endpoint), "mine")
