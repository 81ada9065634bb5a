"""Starts one component, and replaces a service's instance without downtime."""

import signal
import threading
import time
from collections.abc import Callable

from quicksand.base.waiting import until
from quicksand.runtimes.native.jobs import tail
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.program import Program
from quicksand.runtimes.native.reaper import send
from quicksand.runtimes.native.supervisor import Supervisor
from quicksand.stack import READY_SECONDS, WAITING_SECONDS, StackError

POLL_SECONDS = 0.1
ROUTED_SECONDS = 1.0  # the edge checks an instance that is down twice a second
DIAGNOSE_AFTER_SECONDS = 10.0  # how long to wait before checking for a problem that waiting cannot fix


def start(layout: Layout, program: Program, failed: threading.Event) -> None:
    """Start a program, and wait until it is ready, or until a concurrent step of `up` sets `failed`.

    Raises `StackError` if the program exits meanwhile, because a restart would not help. Also raises if a service has
    waited for one dependency for `WAITING_SECONDS`; that service keeps running.
    """
    supervisor, log = Supervisor(layout), layout.log(program.name)
    written_bytes = log.stat().st_size if log.exists() else 0
    ran = program.name in supervisor.running()
    pid = supervisor.start(program.name)
    started = time.monotonic()
    deadline = started + READY_SECONDS
    while not program.ready():
        if time.monotonic() > started + DIAGNOSE_AFTER_SECONDS and (trouble := program.trouble() or _stuck(program)):
            raise StackError(trouble)  # leave the program running, so that a user can empty a full broker's queues
        how = ""
        if supervisor.process(program.name)["pid"] != pid:
            how = "ended while starting"
        elif time.monotonic() > deadline:
            how = f"was not ready after {READY_SECONDS:.0f} s ({program.waits_for})"
        if how:
            supervisor.stop([program.name])
            raise StackError(
                f"{program.name} {how} and was stopped; correct what its log says ({log}), then: quicksand up\n"
                + tail(log, since_bytes=written_bytes, cause=program.cause)
            )
        if failed.wait(POLL_SECONDS):
            return
    if program.reload:
        if ran and not is_up_to_date(layout, program):
            program.reload(pid)
        layout.configure(_fingerprint_file(program), program.fingerprint())


def _stuck(program: Program) -> str:
    """Return an error message if the program has waited too long for a dependency, or else an empty string."""
    reason, seconds = program.waiting()
    return (
        f"{program.name} cannot start: {reason}\ncorrect that, then: quicksand up" if seconds >= WAITING_SECONDS else ""
    )


def is_up_to_date(layout: Layout, program: Program) -> bool:
    """Whether a reloadable program has loaded the current version of its files. True for all other programs."""
    file = layout.config / _fingerprint_file(program)
    return program.reload is None or (file.exists() and file.read_text() == program.fingerprint())


def _fingerprint_file(program: Program) -> str:
    return f"read/{program.name}"


def replace(
    layout: Layout,
    program: Program,
    stand_in: Program | None,
    failed: threading.Event,
    is_routed: Callable[[str], bool] | None = None,
) -> None:
    """Stop a program gracefully, and start it with its new configuration.

    `stand_in` is a temporary second instance. The old process serves until the stand-in is ready, and the stand-in
    stops only once the new process is ready. So a failed start causes no downtime. `is_routed` tells whether the edge
    uses an instance.
    """
    supervisor = Supervisor(layout)
    if stand_in:
        supervisor.renew([stand_in.name])
        try:
            start(layout, stand_in, failed)
        except StackError:
            supervisor.stop([stand_in.name])  # otherwise the stand-in could become ready later, beside the old process
            raise
    if not failed.is_set():
        if (
            stand_in
            and is_routed
            and until(lambda: is_routed(stand_in.name), ROUTED_SECONDS, poll_seconds=POLL_SECONDS)
        ):
            pid = supervisor.process(program.name)["pid"]
            supervisor.request("stopProcess", program.name)
            send([pid] if pid else [], signal.SIGINT)  # the service need not wait for the edge to find a successor
        supervisor.renew([program.name])
        start(layout, program, failed)
    if stand_in and program.ready():
        supervisor.request("stopProcess", stand_in.name)  # stopping takes seconds, so do not wait
