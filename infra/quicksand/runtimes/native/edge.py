"""Runs the edge (HAProxy) with infra/edge/haproxy.cfg, front.cfg, and a generated list of this stack's instances."""

import os
import re
import signal

from quicksand.base.checkout import INFRA
from quicksand.base.frontends import FRONTENDS
from quicksand.base.ports import HOST, split_instance
from quicksand.base.services import ROOM, SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.base.waiting import until
from quicksand.runtimes.native import jobs, tokens
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program, installed
from quicksand.runtimes.native.reaper import children_of
from quicksand.stack import StackError, probes

DRAIN_SECONDS = 15.0  # longer than HAProxy's hard-stop-after, which gives a replaced worker 5 s to finish
ROUTED = re.compile(r'^haproxy_backend_active_servers\{proxy="([^"]+)"\} [1-9]', re.MULTILINE)

# The ports that the edge's pages link to: each port's name, keyed by its variable in the Compose file.
LINKED = {
    "PROMETHEUS_PORT": "prometheus",
    **{one.http.host_variable: one.http.name for one in SIMULATORS.values()},
    "RABBITMQ_MANAGEMENT_PORT": "rabbitmq-management",
}


def program(layout: Layout, plan: Plan) -> Program:
    """Return HAProxy in master-worker mode. On `reload`, a new worker reads the files and takes over the sockets."""
    metrics = plan.ports["edge-metrics"]
    files = (INFRA / "edge" / "haproxy.cfg", INFRA / "edge" / "front.cfg", layout.config / "backends.cfg")
    command = (installed("haproxy"), "-W", "-db", *(arg for file in files for arg in ("-f", str(file))))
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
        stop_signal="USR1",  # graceful stop, bounded by hard-stop-after
        stop_seconds=10,
    )


def _replace_worker(master: int) -> None:
    """Reload HAProxy, and wait until the old worker has exited. Raises `StackError` if that worker keeps running."""
    former = set(children_of(master))
    os.kill(master, signal.SIGUSR2)
    if not until(lambda: former.isdisjoint(children_of(master)), DRAIN_SECONDS):
        raise StackError("the edge keeps its previous configuration: quicksand logs edge says why")


def routes(plan: Plan) -> bool:
    """Whether the edge has a ready instance of every service that serves HTTP paths.

    This reads HAProxy's metrics instead of sending a request, because a 503 could also mean load shedding.
    """
    _, metrics = probes.http_get(plan.ports["edge-metrics"], "/metrics?scope=backend") or (None, b"")
    routed = ROUTED.findall(metrics.decode())
    return all(name in routed for name, service in SERVICES.items() if service.paths)


def has_instance(plan: Plan, name: str) -> bool:
    """Whether the edge's health checks have found this instance ready."""
    _, metrics = probes.http_get(plan.ports["edge-metrics"], "/metrics?scope=server") or (None, b"")
    return (
        f'haproxy_server_status{{proxy="{split_instance(name)[0]}",server="{name}",state="UP"}} 1' in metrics.decode()
    )


def configure(layout: Layout, plan: Plan) -> None:
    layout.configure("backends.cfg", "\n".join(backend(plan, service) for service in SERVICES))


def backend(plan: Plan, service: str) -> str:
    """Return a service's HAProxy backend: its instances, and the substitute that serves during a replacement."""
    ports, names = plan.ports, plan.instances(service)
    if stand_in := plan.stand_in(service):
        names.append(stand_in)
    lines = [f"    server {name} {HOST}:{ports[name]} check port {ports.internal(name)}" for name in names]
    return "\n".join([f"backend {service} from service", *lines]) + "\n"
