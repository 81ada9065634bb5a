"""`quicksand swarm replace 2`: prepare the cluster for an empty node in place of the permanently lost node 2.

etcd and RabbitMQ reject an empty member with a known name. This command removes the old member, so that they accept a
new one. A Postgres node needs no preparation: Patroni copies the primary's data.
"""

import os
import sys
from collections.abc import Callable

from quicksand.base.parser import Parser
from quicksand.runtimes import docker
from quicksand.runtimes.swarm.clusters import MEMBERS, PEERS, refuse_project
from quicksand.stack import DEFAULT_STACK, StackError

SERVICE = "label=com.docker.swarm.service.name"
NODE = "{{.Hostname}} {{.Status}}"
SECONDS = 300.0  # removing a RabbitMQ member is slow: each queue first tries to reach it


def main() -> None:
    parser = Parser(prog="quicksand swarm replace", description=__doc__)
    parser.add_argument("number", type=int, choices=MEMBERS, help="the label of the lost node")
    parser.add_argument("--manager", default="", help="a remaining node, such as ssh://root@10.0.0.1 (this host)")
    parser.add_argument("--stack", default=os.environ.get("STACK") or DEFAULT_STACK, help="stack name (env STACK)")
    arguments = parser.parse_args()
    try:
        refuse_project()
        ask = docker.at(arguments.manager)
        refuse_ready(arguments.number, ask)
        expect(arguments.stack, arguments.number, ask)
    except StackError as error:
        sys.exit(str(error))
    print(f"join an empty node, and label it: docker node update --label-add quicksand={arguments.number} NAME")


def refuse_ready(number: int, ask: Callable[..., str]) -> None:
    """Raise `StackError` if the node with this label is up: the clusters may need it for a quorum."""
    for line in ask("node", "ls", f"--filter=node.label=quicksand={number}", "--format", NODE).splitlines():
        host, _, status = line.partition(" ")
        if status == "Ready":
            raise StackError(
                f"node {number} is {host}, which is up: name the lost node's number, or first remove this node's label"
                f" with docker node update --label-rm quicksand {host}"
            )


def expect(stack: str, number: int, ask: Callable[..., str]) -> None:
    """Prepare etcd and RabbitMQ for an empty member. `ask` runs `docker` on one of the two remaining nodes.

    The old member's service is stopped first, so that it cannot start halfway through. Safe to repeat.
    """
    etcd, rabbitmq = f"etcd-{number}", f"rabbitmq-{number}"
    node = f"rabbit@{rabbitmq}"
    ask("service", "scale", "--detach", f"{stack}_{etcd}=0", f"{stack}_{rabbitmq}=0")
    for line in _inside(stack, "etcd", ask, "etcdctl", "member", "list").splitlines():
        if f"//{etcd}:" in line:
            _inside(stack, "etcd", ask, "etcdctl", "member", "remove", line.partition(", ")[0])
    _inside(stack, "etcd", ask, "etcdctl", "member", "add", etcd, f"--peer-urls={PEERS[etcd]}")
    if node in _inside(stack, "rabbitmq", ask, "rabbitmqctl", "cluster_status"):
        _inside(stack, "rabbitmq", ask, "rabbitmqctl", "forget_cluster_node", node)
    start = ["service", "update", "--detach", "--replicas", "1"]
    ask(*start, "--env-add", "ETCD_INITIAL_CLUSTER_STATE=existing", f"{stack}_{etcd}")
    ask(*start, f"{stack}_{rabbitmq}")


def _inside(stack: str, cluster: str, ask: Callable[..., str], *words: str) -> str:
    """Run a command in the cluster's member on the engine's own node, and return its output."""
    for member in MEMBERS:
        if found := ask("ps", "--quiet", "--filter", f"{SERVICE}={stack}_{cluster}-{member}").split():
            return ask("exec", found[0], *words, timeout_seconds=SECONDS)
    raise StackError(f"no member of {cluster} runs on this node: name another with --manager")


if __name__ == "__main__":
    main()
