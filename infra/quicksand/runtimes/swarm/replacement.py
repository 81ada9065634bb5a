"""`quicksand swarm replace 2`: prepare the cluster for an empty node in place of the permanently lost node 2.

etcd and RabbitMQ reject an empty member with a known name. This command removes the old member, so that they accept a
new one. A Postgres node needs no preparation: Patroni copies the primary's data.
"""

import os
import sys
from collections.abc import Callable

from quicksand.base.parser import Parser
from quicksand.runtimes import docker
from quicksand.runtimes.swarm.clusters import MEMBERS, PEERS, require_example_project
from quicksand.runtimes.swarm.own import ExternalSwarmStack
from quicksand.stack import DEFAULT_STACK, StackError, lock

SERVICE = "label=com.docker.swarm.service.name"
NODE = "{{.Hostname}} {{.Status}}"
SECONDS = 300.0  # removing a RabbitMQ member is slow, because each queue first tries to reach the member


def main() -> None:
    parser = Parser(prog="quicksand swarm replace", description=__doc__)
    parser.add_argument("number", type=int, choices=MEMBERS, help="the label of the lost node")
    parser.add_argument("--manager", default="", help="a remaining node, such as ssh://root@10.0.0.1 (this host)")
    parser.add_argument("--stack", default=os.environ.get("STACK") or DEFAULT_STACK, help="stack name (env STACK)")
    arguments = parser.parse_args()
    try:
        require_example_project()
        run_docker = docker.at(arguments.manager)
        with lock.held(ExternalSwarmStack(arguments.stack, [arguments.manager], print)):
            require_node_down(arguments.number, run_docker)
            expect(arguments.stack, arguments.number, run_docker)
    except StackError as error:
        sys.exit(str(error))
    print(f"join an empty node, and label it: docker node update --label-add quicksand={arguments.number} NAME")


def require_node_down(number: int, run_docker: Callable[..., str]) -> None:
    """Raise `StackError` if the node with this label is up, because etcd and RabbitMQ may need it for a quorum."""
    for line in run_docker("node", "ls", f"--filter=node.label=quicksand={number}", "--format", NODE).splitlines():
        host, _, status = line.partition(" ")
        if status == "Ready":
            raise StackError(
                f"node {number} is {host}, which is up: name the lost node's number, or first remove this node's label"
                f" with docker node update --label-rm quicksand {host}"
            )


def expect(stack: str, number: int, run_docker: Callable[..., str]) -> None:
    """Prepare etcd and RabbitMQ for an empty member. `run_docker` runs on one of the two remaining nodes.

    The old members' services are stopped first, so that they cannot start halfway through. Safe to repeat.
    """
    etcd, rabbitmq = f"etcd-{number}", f"rabbitmq-{number}"
    node = f"rabbit@{rabbitmq}"
    run_docker("service", "scale", "--detach", f"{stack}_{etcd}=0", f"{stack}_{rabbitmq}=0")
    for line in _inside(stack, "etcd", run_docker, "etcdctl", "member", "list").splitlines():
        if f"//{etcd}:" in line:
            _inside(stack, "etcd", run_docker, "etcdctl", "member", "remove", line.partition(", ")[0])
    _inside(stack, "etcd", run_docker, "etcdctl", "member", "add", etcd, f"--peer-urls={PEERS[etcd]}")
    if node in _inside(stack, "rabbitmq", run_docker, "rabbitmqctl", "cluster_status"):
        _inside(stack, "rabbitmq", run_docker, "rabbitmqctl", "forget_cluster_node", node)
    start = ["service", "update", "--detach", "--replicas", "1"]
    run_docker(*start, "--env-add", "ETCD_INITIAL_CLUSTER_STATE=existing", f"{stack}_{etcd}")
    run_docker(*start, f"{stack}_{rabbitmq}")


def _inside(stack: str, cluster: str, run_docker: Callable[..., str], *args: str) -> str:
    """Run a command in the etcd or RabbitMQ member on the node of `run_docker`, and return the output."""
    for member in MEMBERS:
        if found := run_docker("ps", "--quiet", "--filter", f"{SERVICE}={stack}_{cluster}-{member}").split():
            return run_docker("exec", found[0], *args, timeout_seconds=SECONDS)
    raise StackError(f"no member of {cluster} runs on this node: name another with --manager")


if __name__ == "__main__":
    main()
