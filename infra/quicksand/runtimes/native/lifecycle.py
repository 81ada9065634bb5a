"""Starts, reconfigures and stops a whole native stack."""

import fcntl
import shutil
import signal
import threading
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from functools import partial

from quicksand.base.checkout import INFRA
from quicksand.base.files import write_atomically
from quicksand.base.ports import require_free, split_instance
from quicksand.base.services import ROOM, ROOM_NAMES, SERVICES
from quicksand.base.waiting import until
from quicksand.runtimes.native import components, launching, passwords, postgres, processes, rabbitmq, services
from quicksand.runtimes.native import plan as plans
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.postgres import SQL
from quicksand.runtimes.native.program import fingerprint
from quicksand.runtimes.native.reaper import send
from quicksand.runtimes.native.starting import DATABASES, Start
from quicksand.runtimes.native.steps import run_all
from quicksand.runtimes.native.supervisor import Changes, Supervisor, render
from quicksand.stack import READY_SECONDS, Report, StackError, migrated
from quicksand.stack.rollout import NO_CHANGES, Rollout

EXIT_SECONDS = 10.0
EVIDENCE_SECONDS = 10.0  # if Postgres takes longer to list the applied migrations, their jobs run
# The steps of `up` apply these files to running servers, without a restart.
APPLIED_BY_STEPS = (
    INFRA / "postgres" / "pg_hba.conf",
    *SQL,
    INFRA / "rabbitmq" / "definitions.json",
    INFRA / "redis" / "rights",
)
JOBS = {"topology", *(f"migrate-{service}" for service in SERVICES)}
MB = 1_000_000
FULL_MB = 100  # below this much free space, the disk counts as full, because etcd allocates 64 MB at once


@contextmanager
def locked(layout: Layout, report: Report = lambda _: None) -> Iterator[None]:
    """Hold the lock that serialises a stack's `up` and `down`. Reports if it has to wait.

    Raises `StackError` if the state directory cannot be written.
    """
    states = layout.root.parent
    try:
        if not states.exists():
            states.mkdir(parents=True, exist_ok=True)
            states.chmod(0o755)  # regardless of the umask: PostgreSQL may run as another user
        lock = (states / f".{layout.root.name}.lock").open("w")
    except OSError as error:
        raise StackError(
            f"the state directory {states} cannot be written ({error.strerror}): correct that, or set QUICKSAND_STATE"
            " to another one"
        ) from None
    with lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            report(f"another command is starting or stopping '{layout.root.name}': waiting until it has finished")
            fcntl.flock(lock, fcntl.LOCK_EX)
        yield


@contextmanager
def diagnose_full_disk(layout: Layout) -> Iterator[None]:
    """If the block fails while the disk is full, raise an error that says so. Servers do not report it reliably."""
    try:
        yield
    except (StackError, OSError) as error:
        free = shutil.disk_usage(layout.root.parent).free // MB
        if free >= FULL_MB:
            raise
        raise StackError(
            f"the disk of {layout.root} is full ({free} MB free): make room, then: quicksand up\n{error}"
        ) from None


def up(layout: Layout, plan: Plan, report: Report, rollout: Rollout = NO_CHANGES) -> bool:
    """Start or update the plan's components, and wait until all are ready. Returns false if nothing changes."""
    started, supervisor = time.monotonic(), Supervisor(layout)
    programs, supervised = components.programs(layout, plan), components.supervised(layout, plan)
    pid = supervisor.pid()
    previous = plans.read(layout) if pid else None
    plan.check_conflict(layout.root.name, previous)
    components.configure(layout, plan, supervised)
    write_atomically(supervisor.config, render(layout, supervised.values()))
    changes, outdated, done = Changes(), frozenset[str](), frozenset[str]()
    applied, wanted = layout.config / "applied", fingerprint(APPLIED_BY_STEPS)
    if pid and previous:
        processes.resume(pid)
        changes, running = supervisor.read(), supervisor.running()
        complete = plans.is_complete(layout) and running == programs.keys()
        complete = complete and applied.exists() and applied.read_text() == wanted
        settled = (program.ready() and launching.is_up_to_date(layout, program) for program in programs.values())
        if complete and not any(changes) and all(settled) and not rabbitmq.lacks_topology(layout, plan):
            return False
        outdated = frozenset(name for name in changes.changed & running if split_instance(name)[0] in SERVICES)
        done = _needless_jobs(layout, plan, running, changes.changed, rollout)
        only_services = not (changes.added or changes.removed) and outdated == changes.changed & running
        if complete and only_services and done == JOBS and not passwords.changed_since(layout, applied):
            done |= {"rabbitmq-users", DATABASES}  # the previous `up` has applied the same users and roles
        # The control room takes another name while a service is called `room`.
        if ROOM in changes.added:  # the control room's old process holds its port
            outdated -= ROOM_NAMES
        supervisor.stop(changes.removed & ROOM_NAMES)  # after that service's removal, stop the renamed control room
        supervisor.renew(changes.changed - outdated)
    else:
        _end_leftovers(layout)
        require_free((program.name, port) for program in supervised.values() for port in program.ports.values())
        supervisor.start_daemon()
    deployed = layout.config / "contracts"
    start = Start(
        layout,
        plan,
        programs,
        outdated,
        was_up=plans.is_complete(layout),
        running=bool(pid),
        done=done,
        rollout=rollout,
        has_same_contracts=deployed.exists() and deployed.read_text() == repr(rollout.digests),
    )
    plan.write(layout, complete=False)
    run_all(start.steps(), report)
    supervisor.remove(changes.removed)
    for name in supervised.keys() - programs.keys():
        supervisor.request("stopProcess", name)
    applied.write_text(wanted)
    deployed.write_text(repr(rollout.digests))
    plan.write(layout, complete=True)
    report("\n".join([*start.warnings, f"{layout.root.name} is up after {time.monotonic() - started:.1f} s"]))
    return True


def _needless_jobs(
    layout: Layout, plan: Plan, running: frozenset[str], changed: frozenset[str], rollout: Rollout
) -> frozenset[str]:
    """Return the jobs whose results the running servers have already.

    A migration job also compares the models with the database. New code can do without that only if a substitute
    tries it first, which makes the same comparison while the old instance serves.
    """
    candidates = [
        service
        for service in SERVICES
        if running.issuperset(names := plan.instances(service))
        and (plan.stand_in(service) or changed.isdisjoint(names))
    ]
    execute = partial(postgres.execute, layout, plan, timeout_seconds=EVIDENCE_SECONDS)
    stays = (running - changed).issuperset(postgres.nodes(plan))  # else the jobs make the services wait for Postgres
    jobs = {
        f"migrate-{service}" for service in migrated.services(execute, candidates if stays else (), rollout.digests)
    }
    if "rabbitmq" in running - changed and rabbitmq.has_topology(layout, plan):
        jobs.add("topology")
    return frozenset(jobs)


def supervise(layout: Layout, plan: Plan) -> None:
    """Configure a new stack, and start its supervisor. No component is started."""
    supervisor, supervised = Supervisor(layout), components.supervised(layout, plan)
    components.configure(layout, plan, supervised)
    write_atomically(supervisor.config, render(layout, supervised.values()))
    supervisor.start_daemon()
    plan.write(layout, complete=False)


@contextmanager
def configured(layout: Layout, plan: Plan, service: str, settings: Mapping[str, str]) -> Iterator[None]:
    """Run a service with these additional settings during the `with` block. An `up` meanwhile would undo them."""
    changed = {**plan.settings, service: {**plan.settings.get(service, {}), **settings}}
    try:
        _restart_changed(layout, replace(plan, settings=changed), service)
        yield
    finally:
        _restart_changed(layout, plan, service)


def _restart_changed(layout: Layout, plan: Plan, service: str) -> None:
    """Restart the service's instances at once if this plan changes them, and wait until they serve.

    Other components may be outdated, too. They are not restarted here, because only `up` runs the migrations first.
    """
    supervisor, programs = Supervisor(layout), components.programs(layout, plan)
    with locked(layout):
        write_atomically(supervisor.config, render(layout, components.supervised(layout, plan).values()))
        changed = {name for name in supervisor.read().changed if split_instance(name)[0] == service}
        supervisor.renew(changed)
        for name in changed & programs.keys():
            supervisor.start(name)
        for name in changed & programs.keys():
            if not until(programs[name].ready, READY_SECONDS):
                raise StackError(f"{name} is not ready after {READY_SECONDS:.0f} s: quicksand logs {name}")


def restart(layout: Layout, plan: Plan, instance: str) -> None:
    """Restart a service's only instance, while a substitute serves."""
    service, _ = split_instance(instance)
    program = components.programs(layout, plan)[instance]
    launching.replace(layout, program, services.stand_in(layout, plan, service), threading.Event())


def end_drill(layout: Layout) -> None:
    """Stop the control room if it is injecting a fault, so that it undoes the fault.

    Do not hold `locked` during this call, because undoing the fault may need that lock.
    """
    supervisor = Supervisor(layout)
    if layout.journal.exists() and (pid := supervisor.pid()):
        processes.resume(pid)
        supervisor.stop([ROOM])


def down(layout: Layout, *, volumes: bool) -> None:
    """Stop all components, clients before servers. The data stays, unless `volumes` is true."""
    supervisor = Supervisor(layout)
    if pid := supervisor.pid():
        processes.resume(pid)  # a frozen process cannot stop
        for names in components.stages(plans.read(layout), supervisor.processes(), kept=not volumes):
            supervisor.stop(names)
        if volumes:
            processes.kill(pid)
        else:
            supervisor.shut_down()
        processes.wait_gone([pid], EXIT_SECONDS)
    _end_leftovers(layout)
    if volumes:
        shutil.rmtree(layout.root, ignore_errors=True)


def _end_leftovers(layout: Layout) -> None:
    """Remove the processes and locks that a dead supervisord left. Raises `StackError` if one survives SIGKILL."""
    left = processes.of_directory(layout.root)
    for number in (signal.SIGTERM, signal.SIGKILL):
        send(left, number)
        left = processes.wait_gone(left, EXIT_SECONDS)
    if left:
        raise StackError(
            f"processes {left} of '{layout.root.name}' cannot be ended: see what they are with ps, then try again"
        )
    postgres.remove_lock_files(layout)
