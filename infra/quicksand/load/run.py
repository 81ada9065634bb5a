"""Runs one load test: checks the stack, calibrates, generates the load, waits for the backlog, verifies and judges."""

import asyncio
import json
import os
import sys
import time
from asyncio.subprocess import DEVNULL, Process
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
lazy import resource  # Windows lacks this module

from quicksand.base import killed
from quicksand.base.failures import Failures
from quicksand.clients.addresses import Addresses
from quicksand.clients.history import Recorder, stream
from quicksand.clients.polling import polls
from quicksand.load import calibrate, pauses, record, resources, results, sagas, series
from quicksand.load.direct import set_up
from quicksand.load.interruption import notify
from quicksand.load.manifest import manifest
from quicksand.load.plan import VARIABLE, Plan
from quicksand.load.profiles import Profile, capacity_for, fitted
from quicksand.load.record import TOLD
from quicksand.load.resources import ResourceSampler, Sample
from quicksand.load.target import Target
from quicksand.load.verdict import Check, Verdict, judge
from quicksand.load.words import SUBJECTS
from quicksand.observe.boards.kit import Panel
from quicksand.stack import Stack, StackError
from quicksand.verify import checks, live
from quicksand.verify.bounds import UNBOUNDED, Bounds

LOCUSTFILE = Path(__file__).with_name("locustfile.py")
SAMPLE_SECONDS = 10.0
DRAIN_SECONDS = 60.0  # the wait for the backlog ends at the next multiple of this above the profile's backlog limit
ELECTION_SECONDS = 60  # the timeout for a new Postgres primary after an interrupted experiment
REJOIN_SECONDS = 60.0  # after a fault, the timeout for the servers that `verify` reads, such as the former primary
RETRY_SECONDS = 5.0
FINISHING = "interrupted: waiting for the backlog and verify, then writing the report; Ctrl-\\ ends at once"
LONG_HISTORY = "this stack has a long history, so verify may take minutes: --verify-window leaves that out"
SPARE_FILES = 512  # file descriptors in addition to one per virtual user


@dataclass(frozen=True)
class RunOptions:
    """The user's options for one run."""

    profile: Profile
    directory: Path
    rate: float | None  # initial sagas per second; `None` derives the rate from the measured capacity
    seconds: float | None  # total duration; `None` keeps the profile's duration
    seed: str
    verify_window: bool = False  # check only the data since the run began, as `verify --live --since` does


# An experiment, such as a drill, that runs during the load and returns its checks. The load stops when the experiment
# ends. Ctrl-C cancels the experiment, which may then still return the checks that it has completed.
Act = Callable[[Plan], Coroutine[None, None, list[Check]]]


async def run(target: Target, options: RunOptions, act: Act | None = None, panels: Sequence[Panel] = ()) -> Verdict:
    """Generate the load, wait for quiescence, verify and judge. Raises `StackError` before any file is written.

    `panels` are dashboard panels to show in the report. Once the load has begun, a cancellation ends only the load and
    the experiment `act`: the run is still evaluated, and its verdict is marked as interrupted.
    """
    directory = options.directory
    await target.check()
    if not options.verify_window and await live.is_history_large(Addresses.load(target.stack.name)):
        print(LONG_HISTORY, file=sys.stderr)
    capacity = capacity_for(options.profile, options.rate) if options.rate else await _capacity(target, options)
    plan = target.plan(fitted(options.profile, capacity, options.seconds), directory, options.seed)
    if options.verify_window:
        since = datetime.now(UTC) - timedelta(seconds=sagas.CLOCKS_SECONDS)
        plan = plan.model_copy(update={"verify_since": since})
    plan, exchanges = await asyncio.to_thread(set_up, target.edge, target.tokens, plan)
    async with ResourceSampler(target.stack) as system:
        before = await system.sample()
    directory.mkdir(parents=True)
    with Recorder(directory / TOLD) as recorder:
        for exchange in exchanges:
            recorder.add(exchange.line)
    _write(directory, "manifest.json", manifest(plan, target.stack, None if options.rate else capacity))
    interrupted = asyncio.Event()
    load = _generate(plan, target, act, interrupted)
    measuring = asyncio.create_task(_measure(target, plan, load, before, panels, has_experiment=act is not None))
    try:
        return await asyncio.shield(measuring)
    except asyncio.CancelledError:
        interrupted.set()
        plan.interrupt()
        notify(FINISHING)
        return await measuring


async def _measure(
    target: Target,
    plan: Plan,
    load: Awaitable[list[Check]],
    before: Sample,
    panels: Sequence[Panel],
    *,
    has_experiment: bool,
) -> Verdict:
    """Sample the stack during the load, and evaluate the run."""
    directory = plan.directory
    samples: list[Sample] = []
    tracker, since = sagas.of_project(target.stack, plan), datetime.now(UTC)
    sampling = asyncio.create_task(_sample_forever(target.stack, samples))
    with pauses.watching(directory / TOLD) as paused:
        try:
            checks = await load
        finally:
            sampling.cancel()
            await asyncio.gather(sampling, return_exceptions=True)  # let the sampler close its connections
        if plan.interrupted:
            await _wait_for_primary(target.stack)
        # Reconnect, because another node may be the primary by now.
        async with ResourceSampler(target.stack) as system, tracker:
            started = float((directory / "started").read_text())
            backlog = await _backlog(tracker, plan)
            after = await system.sample()
            await record.write_sagas(directory, tracker.rows(started))
            events, content = await system.events(since)
    found = results.figures(directory)
    found[results.PAUSED] = sum(paused)
    found |= {"backlog_seconds": backlog, "started": started, "events": events, "event_bytes": content}
    found["system"] = resources.consumption([before, *samples, after])
    if not has_experiment and backlog is not None and not plan.interrupted:
        found["system"]["idle_cores"] = await resources.idle_cores(target.stack)
    found["beside"] = [vars(check) for check in checks]
    seconds = found["seconds"] + (backlog or 0)
    lines = await asyncio.to_thread(_save_series, target, directory, started, seconds, panels)
    found["faults"] = sorted(lines[series.FAULTS])
    found["alerts"] = await asyncio.to_thread(series.fired, target.prometheus, started, time.time())
    retry_seconds = REJOIN_SECONDS if has_experiment or found["faults"] else 0.0
    return await conclude(target, directory, found, retry_seconds)


async def conclude(target: Target, directory: Path, found: dict[str, Any], retry_seconds: float = 0.0) -> Verdict:
    """Verify the client history against the system's current state, judge the run, and write the results.

    If `verify` reaches no result, it is retried for `retry_seconds`. A result is final, whether it passes or fails.
    """
    plan, deadline = Plan.read(directory / "plan.json"), time.monotonic() + retry_seconds
    # Liveness is measured by the wall clock, so its limits do not apply to a host that stood still.
    bounds = UNBOUNDED if found.get(results.PAUSED) else Bounds(plan.profile.gates.unasked, plan.profile.gates.gap)
    # Clients recover before the servers do. A former primary even accepts connections before it stops to be rewound.
    while (verified := await _verify(target, directory, plan, bounds)) is None and time.monotonic() < deadline:
        print(f"trying verify again in {RETRY_SECONDS:.0f} s", file=sys.stderr)
        await asyncio.sleep(RETRY_SECONDS)
    found = found | {"interrupted": plan.interrupted}
    verdict = judge(plan.profile.gates, found, verified)
    results.write(directory, found | {"verify": verified, "verdict": verdict.document})
    return verdict


async def _capacity(target: Target, options: RunOptions) -> float:
    plan = target.plan(options.profile, options.directory, options.seed)
    print("measuring the stack's capacity (skipped if a rate is given)", flush=True)
    capacity = await calibrate.capacity(target, plan)
    print(f"{capacity:.1f} {SUBJECTS} a second are completed, including their reads", flush=True)
    return capacity


async def _generate(plan: Plan, target: Target, act: Act | None, interrupted: asyncio.Event) -> list[Check]:
    """Run Locust as a subprocess, and the experiment `act` meanwhile. With an experiment, Locust prints nothing.

    Returns the experiment's checks. Raises `StackError` if the generator fails.
    """
    log = plan.directory / "locust.log"
    command = [sys.executable, "-m", "locust", "-f", str(LOCUSTFILE), "--host", target.edge, "--headless", "-u", "1"]
    command += ["--only-summary", "--exit-code-on-error", "0", "--stop-timeout", "1", "--loglevel", "WARNING"]
    command += ["--html", str(plan.directory / "locust.html"), "--csv", str(plan.directory / "locust")]
    _raise_file_limit(plan.most_in_flight + SPARE_FILES)
    with log.open("w") as log_file:
        process = await asyncio.create_subprocess_exec(
            *command,
            env={**os.environ, VARIABLE: str(plan.write())},
            stdin=DEVNULL,  # Locust changes a terminal's mode to read keys, which suspends a background job
            stdout=log_file if act else None,
            stderr=log_file,
        )
        try:
            checks = await _run_experiment(act, plan, process, interrupted) if act else []
            code = await process.wait()
        finally:
            if process.returncode is None:
                process.terminate()
                await process.wait()
    if code == killed.STATUS:
        raise StackError(killed.explained("the generator"))
    if plan.interrupted:  # ignore the exit status: Ctrl-C may have hit the generator, or its output pipe
        if not (plan.directory / "started").exists():
            raise asyncio.CancelledError
        if not (plan.directory / "ended").exists():
            (plan.directory / "ended").touch()
    elif code or not (plan.directory / "started").exists():
        last = "; ".join(log.read_text().splitlines()[-2:])
        raise StackError(f"the generator ended with status {code}: {last} (full log: {log})")
    return checks


async def _run_experiment(act: Act, plan: Plan, process: Process, interrupted: asyncio.Event) -> list[Check]:
    """Run the experiment, then stop the arrivals. If the generator ends first, the experiment is cancelled and fails.

    Raises `StackError` if a cancelled experiment fails to undo its fault.
    """
    experiment = asyncio.create_task(act(plan))
    endings = asyncio.create_task(process.wait()), asyncio.create_task(interrupted.wait())
    try:
        await asyncio.wait({experiment, *endings}, return_when=asyncio.FIRST_COMPLETED)
        if experiment.done():
            return experiment.result()
    finally:
        cancelled = experiment.cancel()
        for ending in endings:
            ending.cancel()
        outcome, *_ = await asyncio.gather(experiment, *endings, return_exceptions=True)
        plan.stop_file.touch()
        if cancelled and isinstance(outcome, Exception):
            raise StackError(f"a fault may still be active ({outcome}): see quicksand status") from outcome
    if interrupted.is_set():
        return [] if experiment.cancelled() else experiment.result()
    limit = f"{sum(phase.seconds for phase in plan.profile.phases):.0f} s"
    return [Check("the experiment's duration", f"at most {limit}", "the load ended first", ok=False)]


async def _wait_for_primary(stack: Stack) -> None:
    """Wait until the primary accepts connections. An interrupted experiment has not waited for the recovery."""
    async for _ in polls(ELECTION_SECONDS, 1):
        with suppress(*sagas.OUTAGES):
            async with ResourceSampler(stack):
                return


def _raise_file_limit(number: int) -> None:
    if sys.platform != "win32":  # Windows has no limit on open files
        soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        if soft < number <= hard:
            resource.setrlimit(resource.RLIMIT_NOFILE, (number, hard))


async def _sample_forever(stack: Stack, samples: list[Sample]) -> None:
    """Sample the resource usage for ever. Each sample reconnects, because of outages and failovers.

    An outage only leaves a gap, since faults cause it on purpose. A lasting error fails the run's first or last sample.
    """
    failures = Failures()
    while True:
        await asyncio.sleep(SAMPLE_SECONDS)
        with failures.attempt("Sampling the resource usage"), suppress(*sagas.OUTAGES):
            async with ResourceSampler(stack) as system:
                samples.append(await system.sample())


async def _backlog(tracker: sagas.Sagas, plan: Plan) -> float | None:
    """Return the seconds from the last arrival until all sagas had settled; `None` after a timeout."""
    ended = (plan.directory / "ended").stat().st_mtime
    if not plan.interrupted:
        print("waiting until the backlog is gone", flush=True)
    latest = await tracker.drained(DRAIN_SECONDS * (1 + plan.profile.gates.backlog // DRAIN_SECONDS))
    return None if latest is None else max(0.0, latest - ended)


async def _verify(target: Target, directory: Path, plan: Plan, bounds: Bounds) -> dict[str, Any] | None:
    """Run `verify` with the run's client history, and return its report; `None` if it could not check."""
    addresses, history = Addresses.load(target.stack.name), stream(directory / TOLD)
    try:
        if plan.verify_since:
            report = await live.run(addresses, history, since=plan.verify_since, wait_seconds=None, bounds=bounds)
        else:
            report = await checks.run(addresses, history, bounds=bounds)
    except sagas.OUTAGES as error:
        print(error, file=sys.stderr)
        return None
    _write(directory, "verify.json", report.document)
    return report.document


def _save_series(
    target: Target, directory: Path, started: float, seconds: float, panels: Sequence[Panel]
) -> dict[str, series.Lines]:
    own = [Panel(title, normal="", unit="", queries=query) for title, query in series.PANELS.items()]
    lines = {panel.title: series.of(target.prometheus, panel, started, seconds) for panel in (*panels, *own)}
    _write(directory, "series.json", lines)
    return lines


def _write(directory: Path, name: str, document: Any) -> None:
    (directory / name).write_text(json.dumps(document, indent=1) + "\n")
