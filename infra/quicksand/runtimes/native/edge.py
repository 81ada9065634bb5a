"""HAProxy, the edge: infra/edge/haproxy.cfg and front.cfg, and where the instances of this stack are."""

import os
import re
import signal

from quicksand.base.checkout import INFRA
from quicksand.base.frontends import FRONTENDS
from quicksand.base.ports import HOST
from quicksand.base.services import ROOM, SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.base.waiting import until
from quicksand.runtimes.native import jobs, tokens
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program, installed
from quicksand.runtimes.native.reaper import children_of
from quicksand.stack import StackError, probes

LEAVING_SECONDS = 15.0  # a worker that has been replaced has 5: hard-stop-after
ROUTED = re.compile(r'^haproxy_backend_active_servers\{proxy="([^"]+)"\} [1-9]', re.MULTILINE)

# What the pages lead to, by the variables that .env has for Compose.
LINKED = {
    "PROMETHEUS_PORT": "prometheus",
    **{one.http.host_variable: one.http.name for one in SIMULATORS.values()},
    "RABBITMQ_MANAGEMENT_PORT": "rabbitmq-management",
}


def program(layout: Layout, plan: Plan) -> Program:
    """A master and a worker. `reload` has a new worker read the files; it takes over the listening sockets."""
    metrics = plan.ports["edge-metrics"]
    files = (INFRA / "edge" / "haproxy.cfg", INFRA / "edge" / "front.cfg", layout.config / "backends.cfg")
    command = (installed("haproxy"), "-W", "-db", *(word for file in files for word in ("-f", str(file))))
    token = tokens.visitor(layout)
    environment = {
        "ENVIRONMENT": "development",
        "EDGE_BIND": f"{HOST}:{plan.ports['edge']}",
        "EDGE_INTERNAL_BIND": f"{HOST}:{plan.ports['edge-internal']}",
        "EDGE_METRICS_BIND": f"{HOST}:{metrics}",
        "EDGE_VISITOR_TOKEN": str(token),
        "EDGE_ROOM": f"{HOST}:{plan.ports[ROOM]}",
        **{variable: str(plan.ports[name]) for variable, name in LINKED.items()},
        **plan.settings.get("edge", {}),
    }

    def reload(pid: int) -> None:
        jobs.run(layout, "edge-check", [*command, "-c"], env=environment)
        _replace_worker(pid)

    return Program(
        name="edge",
        command=command,
        waits_for="responds",
        ready=lambda: probes.listens(plan.ports["edge"]) and probes.http_ok(metrics, "/metrics"),
        ports={name: plan.ports[name] for name in ("edge", "edge-internal", "edge-metrics")},
        environment=environment,
        files=(*files, INFRA / "edge" / "pages", *(one.directory for one in FRONTENDS.values()), token),
        reload=reload,
        stop_signal="USR1",  # graceful: finish what was begun; hard-stop-after bounds it
        stop_seconds=10,
    )


def _replace_worker(master: int) -> None:
    """Returns when the former worker has ended what it had begun. Raises `StackError` where it goes on."""
    former = set(children_of(master))
    os.kill(master, signal.SIGUSR2)
    if not until(lambda: former.isdisjoint(children_of(master)), LEAVING_SECONDS):
        raise StackError("the edge keeps its previous configuration: quicksand logs edge says why")


def routes(plan: Plan) -> bool:
    """Whether the edge has a ready instance of each service with paths. A 503 could also mean load shedding."""
    _, metrics = probes.http_answer(plan.ports["edge-metrics"], "/metrics?scope=backend") or (None, b"")
    routed = ROUTED.findall(metrics.decode())
    return all(name in routed for name, service in SERVICES.items() if service.paths)


def configure(layout: Layout, plan: Plan) -> None:
    layout.configure("backends.cfg", "\n".join(backend(plan, service) for service in SERVICES))


def backend(plan: Plan, service: str) -> str:
    """A service's instances, and who stands in for a single one. Each is asked for its health on its internal port."""
    ports, names = plan.ports, plan.instances(service)
    if stand_in := plan.stand_in(service):
        names.append(stand_in)
    lines = [f"    server {name} {HOST}:{ports[name]} check port {ports.internal(name)}" for name in names]
    return "\n".join([f"backend {service} from service", *lines]) + "\n"
