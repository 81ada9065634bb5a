"""The Locust file of `quicksand load`: a single Locust user starts all virtual users at their arrival times.

It is run with `-u 1`, and with LOAD_PLAN naming the plan's file. Arrivals never wait for earlier users (open loop).
"""

import logging
import os
import signal
import sys
import time
from contextlib import ExitStack, suppress
from pathlib import Path

import gevent
from locust import FastHttpUser, task
from locust.exception import StopUser

from quicksand.clients.tokens import Tokens
from quicksand.load.arrivals import arrivals, rate_at
from quicksand.load.dispatcher import Dispatcher
from quicksand.load.ledger import GoodputFallen, Ledger
from quicksand.load.plan import VARIABLE, Plan
from quicksand.load.record import SCRIPT_ERROR
from quicksand.load.script import failure
from quicksand.load.session import TIMEOUT_SECONDS

FIRST_ARRIVAL_SECONDS = 0.5  # the delay between the end of the set-up and the start of the arrivals
FINISH_SECONDS = 90.0  # how long active users may take to finish after the last arrival
STOP_POLL_SECONDS = 1.0
PRIORITY = -10  # a nice value; it starves nothing, because the generator uses only about a tenth of a core
METRICS_HOST = os.environ.get("LOAD_METRICS_HOST", "127.0.0.1")
LINE_SECONDS = 5 if not sys.stdout.isatty() else 1  # between two progress lines
_log = logging.getLogger(__name__)
PLAN = Plan.read(Path(os.environ[VARIABLE]))


class Arrivals(FastHttpUser):
    concurrency = PLAN.most_in_flight
    network_timeout = connection_timeout = TIMEOUT_SECONDS

    @task
    def once(self) -> None:
        """Run the whole test once, and quit Locust, which would otherwise repeat the task."""
        try:
            self._set_up_and_run()
        except Exception:  # noqa: BLE001  any error ends the run, and is logged
            _log.exception("the generator failed")
            self.environment.process_exit_code = 1
        gevent.spawn(self.environment.runner.quit)
        raise StopUser

    def _set_up_and_run(self) -> None:
        # Ignore these signals: the parent process gets them too, and then stops the arrivals gracefully.
        for number in (signal.SIGINT, signal.SIGHUP):
            signal.signal(number, signal.SIG_IGN)
        # A higher priority keeps arrivals punctual on a busy host, but needs privileges.
        with suppress(PermissionError):
            os.setpriority(os.PRIO_PROCESS, 0, PRIORITY)
        tokens = Tokens.load(PLAN.stack or None)
        for customer in range(PLAN.customers):  # sign the tokens in advance, outside the measurement
            tokens.of(f"load-{customer}")
        with ExitStack() as stack:
            ledger = stack.enter_context(Ledger(PLAN.directory, PLAN.starts))
            if PLAN.metrics_port:
                stack.enter_context(ledger.meter.serve(PLAN.metrics_port, METRICS_HOST))
            (PLAN.directory / "started").write_text(str(time.time() + FIRST_ARRIVAL_SECONDS))
            started = time.perf_counter() + FIRST_ARRIVAL_SECONDS
            self._run(Dispatcher(PLAN, self.client, tokens, ledger, started=started, failed=_record_script_error))

    def _run(self, dispatcher: Dispatcher) -> None:
        clock, stop_condition = gevent.spawn(_tick_each_second, dispatcher), GoodputFallen(PLAN, dispatcher.ledger)
        for number, due in enumerate(arrivals(PLAN.visits, PLAN.seed)):
            _wait(dispatcher, due)
            if stop_condition.reached(due) or PLAN.stop_file.exists():
                break
            dispatcher.admit(number, due)
        else:
            _wait(dispatcher, sum(phase.seconds for phase in PLAN.visits))
        (PLAN.directory / "ended").touch()
        dispatcher.close(FINISH_SECONDS)
        clock.kill()


def _wait(dispatcher: Dispatcher, due: float) -> None:
    """Sleep until `due`, or until the run is stopped: a profile may pause for a long time."""
    while due - dispatcher.now() > STOP_POLL_SECONDS:
        if PLAN.stop_file.exists():
            return
        gevent.sleep(STOP_POLL_SECONDS)
    dispatcher.wait(due)


def _record_script_error(error: Exception) -> None:
    """Record the script's first exception, which makes the run invalid."""
    if not (file := PLAN.directory / SCRIPT_ERROR).exists():
        file.write_text(failure(error))
        _log.error("the load script failed", exc_info=error)


def _tick_each_second(dispatcher: Dispatcher) -> None:
    while True:
        gevent.sleep(1 - dispatcher.now() % 1)
        at = dispatcher.now()
        second = dispatcher.ledger.tick(at, rate_at(PLAN.visits, at))
        if round(at) % LINE_SECONDS == 0:
            print(dispatcher.ledger.line(second), flush=True)
