"""Starts and stops the lab: a local Kubernetes test cluster, whose *machines* are a control plane and three nodes."""

import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from functools import partial

from quicksand.base.waiting import until
from quicksand.runtimes.kubernetes.lab import api, certificates, cgroups, host, machines, network, programs
from quicksand.runtimes.kubernetes.lab.layout import CONTROL, MACHINES, NODES, STATE, directory
from quicksand.runtimes.kubernetes.lab.volumes import provide, recycle
from quicksand.stack import Report, StackError

READY_SECONDS = 180.0
POLL_SECONDS = 0.25
RBAC = "rbac.authorization.k8s.io"
LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"


def running() -> bool:
    """Whether the control plane is up, even with a frozen API server. Nodes may be down. Needs no root."""
    return machines.is_up(CONTROL)


def up(report: Report = host.quiet) -> None:
    """Install the programs, start what is down, and wait until every node accepts pods.

    Also heals partitions, uncordons nodes, resumes the API server and recycles volumes. It is idempotent, and safe to
    run again after an interruption.
    """
    with host.locked("cluster"):
        host.require_programs()
        programs.install(report)
        STATE.mkdir(mode=0o700, exist_ok=True)  # root only, because the nodes' images contain setuid programs
        certificates.create()
        cgroups.prepare()
        if down := [machine for machine in MACHINES if not machines.is_up(machine)]:
            report(f"starting the lab's {', '.join(down)}")
        if len(down) == len(MACHINES):
            network.create()
        machines.boot(CONTROL)
        machines.resume_api_server()
        for machine in MACHINES:
            network.heal(machine)
        _wait("the API server", lambda: api.responds("/readyz"), CONTROL)
        _authorize_dns()
        with ThreadPoolExecutor(len(NODES)) as pool:
            list(pool.map(machines.start, NODES))
        provide()
        _wait(
            "the controller manager",
            lambda: api.responds("/api/v1/namespaces/default/serviceaccounts/default"),
            CONTROL,
        )
        for node in NODES:
            _wait(node, partial(_is_ready, node), node)
            api.patch(f"/api/v1/nodes/{node}", {"spec": {"unschedulable": None}})
        recycle()


def down(volumes: bool = False) -> None:  # noqa: FBT001, FBT002  mirrors the option --volumes
    """Kill the lab. No process, namespace, link, route, mount or cgroup of it remains, whatever state it was in.

    The cluster's objects, volumes and images are kept for the next `up`. With `volumes`, they are all deleted.
    """
    with host.locked("cluster"):
        with ThreadPoolExecutor(len(MACHINES)) as pool:
            list(pool.map(cgroups.kill, map(cgroups.of, MACHINES)))
        network.remove()
        cgroups.remove()
        if volumes and STATE.exists():
            shutil.rmtree(STATE)


def ready_nodes() -> set[str]:
    """Return the nodes that are ready for pods, including cordoned ones."""
    # Also require a lease renewed since the node booted, because the condition Ready may date from its previous boot.
    renewed = {lease["metadata"]["name"]: lease["spec"].get("renewTime") for lease in api.items(LEASES)}
    unready = {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}
    return {
        name
        for node in api.items("/api/v1/nodes")
        if (name := node["metadata"]["name"]) in NODES
        and renewed.get(name)
        and datetime.fromisoformat(renewed[name]).timestamp() > machines.booted_at(name)
        and any(each["type"] == "Ready" and each["status"] == "True" for each in node["status"].get("conditions", ()))
        and not any(taint["key"] in unready for taint in node["spec"].get("taints", ()))
    }


def _is_ready(node: str) -> bool:
    return node in ready_nodes()


def _wait(what: str, ready: Callable[[], bool], machine: str) -> None:
    if not until(lambda: not machines.is_up(machine) or ready(), READY_SECONDS, POLL_SECONDS) or not ready():
        raise StackError(f"{what} of the lab did not become ready: see the logs in {directory(machine) / 'log'}")


def _authorize_dns() -> None:
    resources = ["endpoints", "endpointslices", "namespaces", "pods", "services"]
    rule = {"apiGroups": ["", "discovery.k8s.io"], "resources": resources, "verbs": ["list", "watch"]}
    api.create(f"/apis/{RBAC}/v1/clusterroles", "dns", rules=[rule])
    api.create(
        f"/apis/{RBAC}/v1/clusterrolebindings",
        "dns",
        roleRef={"apiGroup": RBAC, "kind": "ClusterRole", "name": "dns"},
        subjects=[{"apiGroup": RBAC, "kind": "User", "name": "dns"}],
    )
