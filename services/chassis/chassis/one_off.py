"""`run-script` and `run-job`: one-off code with a service's settings and database, beside its running instances."""

import argparse
import asyncio
import base64
import importlib
import inspect
import io
import json
import linecache
import logging
import os
import signal
import sys
import threading
import traceback
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack, suppress
from contextvars import copy_context
from datetime import datetime
from importlib.util import decode_source
from pathlib import Path
from types import ModuleType

from chassis.cron import Cron
from chassis.cron.job import Lost
from chassis.data import ConnectError, Database
from chassis.data.row_security import current_job
from chassis.data.wakeups import wake_instances
from chassis.effects.requests import HandOver
from chassis.runtime import NotYetError
from chassis.runtime.contexts import copy_of, in_own_context
from chassis.service import Clients, Service
from chassis.service.service import Storage
from chassis.telemetry import configure

Work = Callable[[Database], Awaitable[object]]

INTERRUPTED = "interrupted: what was committed stays, and an open transaction was rolled back"
KILL_SECONDS = 10.0  # after an interrupt, the process exits within this time, even if the code ignores cancellation


def packed_files(arguments: argparse.Namespace) -> bytes:
    """Encode the files that the arguments name as one line. Raises `SystemExit` if one cannot be read."""
    paths = {key: path for key in ("file", "input") if (path := getattr(arguments, key, None)) is not None}
    try:
        files = {key: base64.b64encode(Path(path).read_bytes()).decode() for key, path in paths.items()}
    except OSError as error:
        raise SystemExit(f"{error.filename} cannot be read ({error.strerror}): correct its path") from None
    return json.dumps(files).encode() + b"\n"


def run(arguments: argparse.Namespace) -> None:
    """Run the command. Raises `SystemExit` if it fails.

    With `--attached`, the caller sends the result of `packed_files` on standard input, and closes standard input to
    interrupt the command, because `docker exec` and `kubectl exec` forward no signals.
    """
    with suppress(OSError):  # when memory runs out, make Linux kill this process rather than the running service
        Path("/proc/self/oom_score_adj").write_text("1000")
    try:
        packed = _attach() if arguments.attached else packed_files(arguments)
        files = {key: base64.b64decode(content) for key, content in json.loads(packed).items()}
        sys.stdin = io.TextIOWrapper(io.BytesIO(files.get("input", b"")), encoding="utf-8")
        configure(arguments.service, "info")
        service: Service = importlib.import_module(f"{arguments.service}.app").service
        if arguments.command == "run-script":
            work = _script(arguments.file, files["file"], arguments.words)
        else:
            work = _job(service, arguments.name, arguments.due, arguments.lost)
        asyncio.run(_with_database(service, work))
    except (ConnectError, NotYetError) as error:
        raise SystemExit(f"the database of {arguments.service} cannot be used: {error}") from None
    except KeyboardInterrupt:
        raise SystemExit(INTERRUPTED) from None
    except Exception:  # noqa: BLE001  Python's default traceback would look for the script's source on disk
        raise SystemExit(traceback.format_exc().rstrip()) from None


def _attach() -> bytes:
    """Read the packed files from standard input, and interrupt this process when standard input is closed."""

    def interrupt_at_end() -> None:
        os.read(0, 1)
        os.kill(os.getpid(), signal.SIGINT)
        threading.Timer(KILL_SECONDS, os._exit, [1]).start()

    signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell's background job starts with SIGINT ignored
    packed = sys.stdin.buffer.readline()
    threading.Thread(target=interrupt_at_end, daemon=True).start()
    return packed


def _script(name: str, content: bytes, argv: list[str]) -> Work:
    """Load the script as a module, and return its `main`."""
    source = decode_source(content)
    linecache.cache[name] = (len(source), None, source.splitlines(keepends=True), name)
    module = sys.modules["__script__"] = ModuleType("__script__")  # dataclasses and pydantic look a class' module up
    sys.argv = [name, *argv]
    exec(compile(source, name, "exec"), vars(module))  # noqa: S102  the operator's own script
    if not inspect.iscoroutinefunction(main := getattr(module, "main", None)):
        raise SystemExit(f"{name} has nothing to run: define `async def main(database)` in it")
    return main


def _job(service: Service, name: str | None, due: datetime | None, lost: Lost | None) -> Work:
    """Return a function that runs the scheduled job `name`. Without a name, list the jobs and exit."""
    jobs = {job.name: job for part in service.parts if isinstance(part, Cron) for job in part.firing.jobs.values()}
    if not jobs:
        raise SystemExit("the service has no scheduled job: pass a `Cron` to `Service` in app.py, and deploy that")
    if name is None:
        print("\n".join(f"{job.name}  {job.schedule}" for job in jobs.values()))
        raise SystemExit(0)
    if name not in jobs:
        raise SystemExit(f"there is no job '{name}': choose one of {', '.join(jobs)}")

    async def work(database: Database) -> None:
        if not lost:
            print(f"{name} ran for {(await jobs[name].run_now(database, due)).isoformat(timespec='seconds')}")
        elif await jobs[name].decide(database, lost):
            print(f"{name} continues, and {lost}s what was due until the restore")
        else:
            print(f"{name} has no run that waits after a restore")

    return work


async def _with_database(service: Service, work: Work) -> None:
    # Leave all events and effects (durable jobs) to the running instances, because this process has no relay or runner.
    database = service.shared.get(Database)
    database.listeners.clear()
    if isinstance(runner := database.shared.get(HandOver), HandOver):
        database.shared[HandOver] = HandOver(give_up_seconds=runner.give_up_seconds)
    for engine in database.engines.values():  # the pools' log lines about closing would bury the script's output
        logging.getLogger(type(engine.pool).__module__).setLevel(logging.WARNING)
    context = copy_of(copy_context())
    context.run(current_job.set, "run-script")
    async with AsyncExitStack() as stack:
        for part in service.parts:
            if isinstance(part, Storage | Clients):
                stack.push_async_callback(part.close)
                await part.open()
        await in_own_context(work(database), context)
        await wake_instances(database.upkeep.fetch)
