"""The Python programs of a native stack: the services, their migrations, and the simulators."""

import os
from pathlib import Path

from quicksand.base import text, workspace
from quicksand.base.checkout import CHASSIS, CHECKOUT, PYTHON
from quicksand.base.ports import HOST, split_instance
from quicksand.base.services import SERVICES, Address
from quicksand.base.simulators import SIMULATORS, Simulator
from quicksand.runtimes.native import firewall, jobs, passwords, postgres
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program
from quicksand.stack import JOB_SECONDS, probes
lazy from chassis.contracts.snapshot import ACCEPT, FILE, Snapshot


def programs(layout: Layout, plan: Plan) -> list[Program]:
    return [_service(layout, plan, name) for service in SERVICES for name in plan.instances(service)]


def stand_in(layout: Layout, plan: Plan, service: str) -> Program | None:
    """Return the substitute that runs only while a service's single instance is replaced."""
    name = plan.stand_in(service)
    return _service(layout, plan, name) if name else None


def environment(layout: Layout, plan: Plan, component: str) -> dict[str, str]:
    """Return the environment variables of a service's instance."""
    service, _ = split_instance(component)
    ports = plan.ports
    names = {"edge": "edge", "edge_internal": "edge-internal"}
    names |= {one.container: one.served.name for one in SIMULATORS.values()}
    addresses = {name: Address(HOST, ports[component]) for name, component in names.items()}
    own = {**SERVICES[service].variables("native", **addresses), **plan.settings.get(service, {})}
    return {
        "QS_SECRETS_DIR": str(passwords.directory(layout, service)),
        "QS_HTTP_HOST": HOST,
        "QS_HTTP_PORT": str(ports[component]),
        "QS_INTERNAL_PORT": str(ports.internal(component)),
        "QS_DATABASE_HOSTS": postgres.hosts(plan),
        "QS_BROKER_HOST": HOST,
        "QS_BROKER_PORT": str(ports["rabbitmq"]),
        "QS_REDIS_HOST": HOST,
        "QS_REDIS_PORT": str(ports["redis"]),
        **SERVICES[service].in_checkout(own),
    }


def migrate(layout: Layout, plan: Plan, service: str, *options: str) -> str:
    """Run a service's migration job with these options, as the role that owns its tables. Returns what it printed."""
    secrets = passwords.directory(layout, f"migrate-{service}")
    variables = {"QS_DATABASE_HOSTS": postgres.hosts(plan), "QS_SECRETS_DIR": str(secrets)}
    if SERVICES[service].sidecar:
        own = environment(layout, plan, service)
        variables |= {name: value for name, value in own.items() if name.startswith("QS_DATABASE_")}
    variables[ACCEPT] = os.environ.get(ACCEPT, "")
    command: list[str | Path] = [PYTHON, "-m", "chassis", "migrate", service, *options]
    return jobs.run(layout, f"migrate-{service}", command, env=variables, timeout_seconds=JOB_SECONDS).strip()


def simulators(layout: Layout, plan: Plan) -> list[Program]:
    return [_simulator(layout, plan, one) for one in SIMULATORS.values()]


def _code(*packages: str) -> tuple[Path, ...]:
    """Return the code and requirements of these packages and of the chassis. A change of them restarts the process."""
    folder = f"services/{packages[0]}"
    libraries = (CHECKOUT / folder / "requirements.txt", *workspace.installed_files(folder))
    code = [CHECKOUT / "services" / package / package for package in packages]
    return (CHASSIS / "chassis", *libraries, *(SERVICES[packages[0]].code if packages[0] in SERVICES else code))


def _wiring(service: str) -> str:
    """Return a value that restarts the service when an event of it gains its first subscriber, or loses its last."""
    file = CHECKOUT / FILE
    snapshot = Snapshot.parse(text.read(file)) if file.is_file() else None
    return snapshot.wiring(service) if snapshot else ""


def _service(layout: Layout, plan: Plan, component: str) -> Program:
    service, _ = split_instance(component)
    internal = plan.ports.internal(component)
    return Program(
        name=component,
        command=(*firewall.group_prefix(plan.ports[component]), str(PYTHON), "-m", "chassis", "serve", service),
        waits_for="responds to /readyz",
        ready=lambda: probes.http_ok(internal, "/readyz"),
        waiting=lambda: probes.fetch_waiting(internal),
        ports={component: plan.ports[component], f"{component} (internal)": internal},
        environment={**environment(layout, plan, component), "QUICKSAND_WIRING": _wiring(service)},
        files=_code(service),
        stop_seconds=30,
    )


def _simulator(layout: Layout, plan: Plan, simulator: Simulator) -> Program:
    name = simulator.name
    return Program(
        name=name,
        command=(str(PYTHON), "-m", name),
        waits_for=f"responds to {simulator.ready}",
        ready=lambda: probes.http_ok(plan.ports[name], simulator.ready),
        ports={port.name: plan.ports[port.name] for port in simulator.ports.values()},
        environment={
            "QS_HTTP_HOST": HOST,
            "QS_DATA_DIR": str(layout.data(name)),
            **{f"QS_{protocol.upper()}_PORT": str(plan.ports[port.name]) for protocol, port in simulator.ports.items()},
            "QS_SECRETS_DIR": str(passwords.directory(layout, name)),
            **simulator.variables(edge=f"{HOST}:{plan.ports['edge']}"),
            **plan.settings.get(name, {}),
        },
        files=_code(name, "simulator"),  # services/simulator is for code that simulators share
    )
