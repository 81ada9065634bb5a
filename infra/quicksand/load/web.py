"""The Locust file for the web UI, with any number of workers: docker compose --profile loadtest up.

Each Locust user is an independent open-loop source of one saga per second. Independent Poisson processes add up, on
any number of workers. So "Number of users" in the UI is the rate in sagas per second, and can be changed during a test.
A Locust user starts many *virtual users*, each of which runs the load script once.
"""

import os
import socket
import time
from argparse import Namespace
from collections.abc import Callable, Iterator
from dataclasses import replace
from itertools import count
from pathlib import Path
from typing import Any, ClassVar

import gevent
from locust import FastHttpUser, events, task
from locust.argument_parser import LocustArgumentParser
from locust.env import Environment
from locust.event import EventHook
from locust.exception import StopUser
from locust.runners import MasterRunner

from quicksand.base import simulators
from quicksand.base.errors import StackError
from quicksand.clients.tokens import Tokens
from quicksand.load.arrivals import Phase, arrivals
from quicksand.load.direct import set_up
from quicksand.load.dispatcher import Dispatcher
from quicksand.load.ledger import SHOWN_SECONDS, Ledger
from quicksand.load.plan import Plan
from quicksand.load.profiles import PROFILES
from quicksand.load.script import failure, script
from quicksand.load.session import TIMEOUT_SECONDS
from quicksand.load.words import SUBJECTS

# The UI sets the rate, so it offers only the profiles that differ from "steady" in more than their rate.
KINDS = ("steady", *(name for name in PROFILES if name != "steady" and PROFILES[name].options))
FOREVER_SECONDS = 1e9
MAX_IN_FLIGHT = 60  # the limit on concurrent virtual users, per Locust user
EXPECTED_SAGAS = 1000  # the total that the script's set-up prepares for, since a test here has no fixed length
METRICS_PORT = int(os.environ.get("LOAD_METRICS_PORT", "9646"))
DIRECTORY = Path(os.environ.get("LOADTEST_DIRECTORY", "/data"))


class SagaASecond(FastHttpUser):
    """A source of one saga per second, plus the script's share of virtual users that start none."""

    concurrency = MAX_IN_FLIGHT
    network_timeout = connection_timeout = TIMEOUT_SECONDS
    ledger: ClassVar[Ledger]
    tokens: ClassVar[Tokens]
    plan: ClassVar[Plan | None] = None  # the current test's plan; `None` if the set-up has failed
    numbers: ClassVar[Iterator[int]]

    @task
    def generate(self) -> None:
        """Start virtual users until the UI stops this Locust user. Active virtual users still finish."""
        if self.plan is None:
            raise StopUser
        name = f"{self.environment.runner.worker_index}-{next(self.numbers)}"
        plan = self.plan.model_copy(update={"run": f"{self.plan.run}-{name}", "seed": f"{self.plan.seed}/{name}"})
        dispatcher = Dispatcher(
            plan, self.client, self.tokens, self.ledger, started=time.perf_counter(), failed=self._failed
        )
        for number, due in enumerate(arrivals(plan.visits, plan.seed)):
            dispatcher.wait(due)
            if not dispatcher.admit(number, due):
                _report(self.environment, f"virtual users were dropped: more workers, or fewer {SUBJECTS} a second")

    def _failed(self, error: Exception) -> None:
        _report(self.environment, failure(error))


def _add_arguments(parser: LocustArgumentParser) -> None:
    parser.add_argument("--load-profile", choices=KINDS, default="steady", env_var="LOADTEST_PROFILE", help="Profile")
    parser.add_argument("--seed", default="1", help="Random seed of the virtual users")
    parser.add_argument("--run", default="", include_in_web_ui=False, help="Common part of one test's keys")


def _on_init(environment: Environment, **_: Any) -> None:
    if isinstance(environment.runner, MasterRunner):
        return
    try:
        SagaASecond.tokens, starts = Tokens.load(), script().starts
    except StackError as error:
        raise SystemExit(str(error)) from None
    directory = DIRECTORY / f"{socket.gethostname()}-{int(time.time())}"
    directory.mkdir(parents=True)
    SagaASecond.ledger = Ledger(directory, starts)
    serving = SagaASecond.ledger.meter.serve(METRICS_PORT, "0.0.0.0")  # noqa: S104  Prometheus is on another host
    serving.__enter__()
    started = time.perf_counter()
    clock = gevent.spawn(_tick_each_second, environment, started)

    def close(**_: Any) -> None:
        clock.kill()
        SagaASecond.ledger.tick(time.perf_counter() - started, 0.0)
        serving.__exit__(None, None, None)

    _listen(environment.events.quitting, close)


def _on_test_start(environment: Environment, **_: Any) -> None:
    options = environment.parsed_options
    assert options is not None
    if isinstance(environment.runner, MasterRunner):
        options.run = f"web-{time.time_ns():x}"  # Locust passes the options on to the workers
        return
    SagaASecond.plan, SagaASecond.numbers = None, count()
    try:
        plan, exchanges = set_up(str(environment.host), SagaASecond.tokens, _plan(options))
    except StackError as error:
        _report(environment, f"the set-up failed: {error}")
        return
    for exchange in exchanges:
        SagaASecond.ledger.recorder.add(exchange.line)
    SagaASecond.plan = plan.model_copy(update={"profile": replace(plan.profile, phases=(Phase(1.0, FOREVER_SECONDS),))})


def _plan(options: Namespace) -> Plan:
    return Plan(
        run=options.run or f"web-{time.time_ns():x}",
        profile=replace(PROFILES[options.load_profile], phases=(Phase(1.0, EXPECTED_SAGAS),)),
        directory=DIRECTORY,
        stack="",
        seed=options.seed,
        starts=script().starts,
        simulators=simulators.urls(os.environ),
        most_in_flight=MAX_IN_FLIGHT,
    )


def _report(environment: Environment, message: str) -> None:
    """Add the message to the UI's list of exceptions, which counts its occurrences."""
    hook = environment.events.user_error
    hook.fire(user_instance=None, exception=RuntimeError(message), tb=None)  # type: ignore[no-untyped-call]  # untyped in Locust


def _tick_each_second(environment: Environment, started: float) -> None:
    for seconds in count(1):
        gevent.sleep(1)
        ledger, runner = SagaASecond.ledger, environment.runner
        users = runner.user_count if runner else 0
        visits = SagaASecond.plan.visits_per_saga if SagaASecond.plan else 0
        second = ledger.tick(time.perf_counter() - started, users * visits)
        if seconds % SHOWN_SECONDS == 0 and users:
            print(ledger.line(second), flush=True)


def _listen(hook: EventHook, listener: Callable[..., None]) -> None:
    hook.add_listener(listener)  # type: ignore[no-untyped-call]  # untyped in Locust


_listen(events.init_command_line_parser, _add_arguments)
_listen(events.init, _on_init)
_listen(events.test_start, _on_test_start)
