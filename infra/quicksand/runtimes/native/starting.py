"""The steps of a native `up`, and the dependencies between them."""

import os
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from functools import partial

from quicksand.base.ports import split_instance
from quicksand.base.services import ROOM, SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.runtimes.native import edge, launching, monitoring, pair, postgres, rabbitmq, redis, services
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program
from quicksand.runtimes.native.steps import Step
from quicksand.runtimes.native.supervisor import Supervisor
from quicksand.stack import READY_SECONDS, StackError
from quicksand.stack.rollout import NO_CHANGES, Rollout

POLL_SECONDS = 0.1
# Limit concurrent service starts: more would starve the broker of CPU, and connections to the broker would time out.
STARTING_AT_ONCE = max(4, os.cpu_count() or 1)
DATABASES = "postgres-roles"  # the name of the step that creates the databases and roles
StartStep = Callable[..., Step]  # makes a component's start step, given the component's name and the prerequisite steps


@dataclass(frozen=True)
class Start:
    """The steps of one `up`. Running instances in `outdated` are replaced. `warnings` collects notes for the user."""

    layout: Layout
    plan: Plan
    programs: dict[str, Program]
    outdated: frozenset[str] = frozenset()
    warnings: set[str] = field(default_factory=set)
    was_up: bool = False  # whether the previous `up` succeeded
    running: bool = False  # whether the stack already runs, so that services may publish events during this `up`
    done: frozenset[str] = frozenset()  # the jobs whose results the servers have already
    rollout: Rollout = NO_CHANGES
    has_same_contracts: bool = False  # as at the previous `up`, so that no migration job will reject them

    def steps(self) -> Iterator[Step]:
        """Yield the steps: servers first, each job after its server, services after their jobs, and the edge last."""
        for step in self._all_steps():
            if step.name not in self.done:
                yield replace(step, after=tuple(name for name in step.after if name not in self.done))

    def _all_steps(self) -> Iterator[Step]:
        layout, plan = self.layout, self.plan
        yield from (_under_patroni if plan.patroni else _pair)(layout, plan, self.one)
        yield Step("rabbitmq-users", "are rendered", lambda _: rabbitmq.render_users(layout))
        yield self.one("epmd")
        yield self.one("rabbitmq", "rabbitmq-users", "epmd")
        yield Step("topology", "is declared and checked", self._declare, ("rabbitmq",))
        for name in ("redis", *SIMULATORS, "localhost", ROOM, *monitoring.NAMES):
            yield self.one(name)
        yield Step("redis-users", "are known", lambda _: redis.admit_users(layout, plan), ("redis",))
        announcements = {f"contracts-{reader}": reader for reader in self.rollout.late}
        for name, reader in announcements.items():
            yield Step(name, "are recorded", partial(self._announce, reader), (DATABASES,))
        # Map each service to the instances that it waits for, so that at most `STARTING_AT_ONCE` services start
        # together.
        ordered = self.rollout.services
        earlier = dict(zip(ordered[STARTING_AT_ONCE:], map(plan.instances, ordered), strict=False))
        for service in ordered:
            readers = [name for reader in self.rollout.before(service) for name in plan.instances(reader)]
            for step in self._service(service, "topology", "redis-users", *SIMULATORS):
                yield replace(step, after=(*step.after, *announcements, *readers, *earlier.get(service, ())))
        instances = [name for service in SERVICES for name in plan.instances(service)]
        yield self.one("edge", *instances)
        # Wait for the edge's health checks, which notice the instances a moment after they are ready.
        yield _condition("routes", "come through to every service", lambda: edge.routes(plan), ("edge",))

    def one(self, name: str, *after: str) -> Step:
        """Return the step that starts one component."""
        program = self.programs[name]
        return Step(name, program.waits_for, lambda failed: launching.start(self.layout, program, failed), after)

    def _service(self, service: str, *jobs: str) -> Iterator[Step]:
        """Yield a service's steps: migrate, start its instances, then replace the outdated ones one at a time."""
        migration, names = f"migrate-{service}", self.plan.instances(service)
        # Without Patroni, also wait for the synchronous replica, because commits would hang without it.
        databases = (DATABASES, *(() if self.plan.patroni else (postgres.REPLICA,)))
        # On a running stack, declare the queues first: a new service must receive all events from its migration on.
        queues = ("topology",) if self.running else ()
        yield Step(migration, "is done", lambda _: self._migrate(service), (*databases, *queues))
        ready = [name for name in names if name not in self.outdated]
        # Start the processes before the migration, to save time: they wait for their database themselves.
        if self.was_up and self.has_same_contracts and not self.outdated:
            yield Step(f"{service}-process", "is started", lambda _: self._launch(names), jobs)
            jobs = (f"{service}-process",)
        for name in ready:
            yield self.one(name, migration, *jobs)
        stand_in = services.stand_in(self.layout, self.plan, service)
        routed = partial(edge.has_instance, self.plan)
        for name in (name for name in names if name in self.outdated):
            run = partial(launching.replace, self.layout, self.programs[name], stand_in, is_routed=routed)
            yield Step(name, "is replaced", run, (migration, *jobs, *ready))
            ready.append(name)

    def _launch(self, names: list[str]) -> None:
        for name in names:
            Supervisor(self.layout).start(name)

    def _announce(self, service: str, _: threading.Event) -> None:
        services.migrate(self.layout, self.plan, service, "--contracts-only")

    def _migrate(self, service: str) -> None:
        """Migrate while the outdated instances serve. Stop them first if the new schema would break them."""
        migrate = partial(services.migrate, self.layout, self.plan, service)
        running = [name for name in self.outdated if split_instance(name)[0] == service]
        if name := (migrate("--while-serving") if running else migrate()):
            Supervisor(self.layout).stop(running)
            self.warnings.add(f"warning: {service} was down for migration {name}, which only its new version knows")
            migrate()

    def _declare(self, _: threading.Event) -> None:
        if self.was_up and rabbitmq.is_empty(self.layout, self.plan):
            self.warnings.add(rabbitmq.DATA_LOST)
        self.warnings.update(rabbitmq.apply_topology(self.layout, self.plan))


def _under_patroni(layout: Layout, plan: Plan, start: StartStep) -> Iterator[Step]:
    yield start("etcd")
    for node in postgres.NODES:
        yield start(node, "etcd")
    # Wait for replication: after a power failure, the old primary may take its role back briefly and then step down.
    yield _condition("postgres", "has settled", lambda: postgres.streams(layout, plan), postgres.NODES)
    yield Step(DATABASES, "exist", lambda _: postgres.create_roles(layout, plan), ("postgres",))


def _pair(layout: Layout, plan: Plan, start: StartStep) -> Iterator[Step]:
    yield Step("postgres-files", "are created", lambda _: pair.initialise(layout))
    yield start(postgres.PRIMARY, "postgres-files")
    yield Step(DATABASES, "exist", lambda _: postgres.create_roles(layout, plan), (postgres.PRIMARY,))
    yield Step("postgres-copy", "is complete", lambda _: pair.copy(layout, plan), (DATABASES,))
    yield start(postgres.REPLICA, "postgres-copy")


def _condition(name: str, what: str, holds: Callable[[], bool], after: tuple[str, ...]) -> Step:
    """Return a step that waits until `holds` returns true."""

    def wait(failed: threading.Event) -> None:
        deadline = time.monotonic() + READY_SECONDS
        while not holds() and not failed.wait(POLL_SECONDS):
            if time.monotonic() > deadline:
                raise StackError(
                    f"waited {READY_SECONDS:.0f} s without success until {name} {what}: read quicksand logs"
                )

    return Step(name, what, wait, after)
