"""Stops, starts and injects faults into the nodes of the lab (the local test cluster), and of no other cluster."""

from quicksand.runtimes.kubernetes import lab
from quicksand.runtimes.kubernetes.cluster import Cluster, Row
from quicksand.runtimes.kubernetes.lab.layout import CONTROL

DRAIN_SECONDS = 600


class Nodes:
    """Applies the actions that `Components` offers for pods to whole nodes. Each method may raise `StackError`."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self.names = lab.NODES if cluster.is_lab else ()

    def kill(self, node: str) -> None:
        """Simulate a power failure, and boot the node again."""
        lab.kill(node)
        lab.start(node)

    def restart(self, node: str) -> None:
        self.stop(node)
        self.launch(node)

    def stop(self, node: str, *, gracefully: bool = True) -> None:
        """Drain the node, respecting disruption budgets. If `gracefully` is false, simulate a power failure."""
        if gracefully:
            options = ("--ignore-daemonsets", "--delete-emptydir-data", "--force", f"--timeout={DRAIN_SECONDS}s")
            self._cluster.run("drain", node, *options, timeout_seconds=DRAIN_SECONDS + 10)
        else:
            lab.kill(node)

    def launch(self, node: str) -> None:
        """Undo `stop`, without waiting for readiness."""
        lab.start(node)
        self._cluster.run("uncordon", node)

    def freeze(self, node: str) -> None:
        """Partition a node from the others while it keeps running. For `control-plane`, freeze the API server."""
        if node == CONTROL:
            lab.freeze_api_server()
        else:
            lab.partition(node)

    def resume(self, node: str) -> None:
        if node == CONTROL:
            lab.resume_api_server()
        else:
            lab.heal(node)

    def is_ready(self, node: str) -> bool:
        return self.states()[node] == "ready" and node in lab.ready_nodes()

    def states(self) -> dict[str, str]:
        """Return each node's state: down, partitioned, drained, not ready or ready."""
        return {row["metadata"]["name"]: _state(row) for row in self._cluster.get("nodes")} if self.names else {}


def _state(row: Row) -> str:
    name = row["metadata"]["name"]
    if not lab.is_up(name):
        return "down"
    if lab.is_partitioned(name):
        return "partitioned"
    if row["spec"].get("unschedulable"):
        return "drained"
    is_ready = any(each["type"] == "Ready" and each["status"] == "True" for each in row["status"]["conditions"])
    return "ready" if is_ready else "not ready"
