"""Runs one command in a new pod, made from one of the chart's PodTemplates."""

import json
from collections.abc import Sequence

from quicksand.base.errors import StackError
from quicksand.base.waiting import until
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.runtimes.kubernetes.release import Pod

START_SECONDS = 300.0


def run(cluster: Cluster, template: str, command: Sequence[str] = ()) -> int:
    """Print the command's output, delete the pod, and return the exit status. Raises `StackError`."""
    if not (found := cluster.get("podtemplate", template)):
        raise StackError(f"the namespace {cluster.namespace} has no PodTemplate {template}: run quicksand up")
    document = found[0]["template"] | {"apiVersion": "v1", "kind": "Pod"}
    document["metadata"]["generateName"] = f"{template}-"
    if command:
        # Kubernetes expands `$(NAME)` in a command, so escape each `$`.
        document["spec"]["containers"][0]["command"] = [arg.replace("$", "$$") for arg in command]
    name = cluster.run("create", "--filename=-", "--output=jsonpath={.metadata.name}", stdin=json.dumps(document))

    def pod() -> Pod:
        if not (rows := cluster.get("pod", name)):
            raise StackError(f"the pod {name} was deleted: repeat the command")
        return Pod(rows[0])

    try:
        if not until(lambda: pod().row["status"]["phase"] != "Pending", START_SECONDS, poll_seconds=0.5):
            raise StackError(f"the pod {name} did not start ({pod().state}): see kubectl get events")
        cluster.show("logs", "--follow", name)
        if not until(lambda: "terminated" in pod().status["state"], START_SECONDS, poll_seconds=0.5):
            raise StackError(f"the connection to the pod {name} was lost, and its result is unknown")
        return int(pod().status["state"]["terminated"]["exitCode"])
    finally:
        cluster.run("delete", "pod", name, "--wait=false", "--ignore-not-found")
