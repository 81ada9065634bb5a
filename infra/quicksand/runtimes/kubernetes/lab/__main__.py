"""A Kubernetes cluster with three nodes on this Linux host, for trying the chart and injecting faults. Needs root."""

import os
import shlex
import sys
from functools import partial

from quicksand.base.parser import Parser
from quicksand.runtimes.kubernetes.lab import api, cluster, host, machines, network, programs
from quicksand.runtimes.kubernetes.lab.layout import CONTEXT, CONTROL, KUBECONFIG, NODES, address
from quicksand.stack import StackError


def main() -> None:
    parser = Parser(prog="quicksand lab", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("up", help="install the programs, start what is down, and wait until the nodes are ready")
    stopping = commands.add_parser("down", help="stop the cluster, and keep its objects, volumes and images")
    stopping.add_argument("--volumes", action="store_true", help="also delete its objects, volumes and images")
    commands.add_parser("status", help="show each node's state; the exit status is 1 unless all are ready")
    commands.add_parser("env", help='print the variables for kubectl and helm: eval "$(quicksand lab env)"')
    arguments = parser.parse_args()
    try:
        if arguments.command == "up":
            cluster.up(partial(print, flush=True))
            print('the lab is ready; for kubectl and helm, run: eval "$(quicksand lab env)"')
        elif arguments.command == "down":
            cluster.down(volumes=arguments.volumes)
        elif arguments.command == "status":
            _status()
        else:
            _env()
    except StackError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        print("interrupted: quicksand lab down removes what has started", file=sys.stderr)
        sys.exit(130)


def _status() -> None:
    if not any(map(machines.is_up, (CONTROL, *NODES))):
        raise StackError("the lab is down: start it with quicksand lab up")
    host.require_root()
    ready = {CONTROL, *cluster.ready_nodes()} if api.responds("/readyz") else set()
    states = {machine: _state(machine, ready) for machine in (CONTROL, *NODES)}
    for machine, state in states.items():
        print(f"{machine:<15}{address(machine):<12}{state}")
    if set(states.values()) != {"ready"}:
        sys.exit(1)


def _state(machine: str, ready: set[str]) -> str:
    if not machines.is_up(machine):
        return "down"
    if network.is_partitioned(machine):
        return "partitioned"
    if machine in ready:
        return "ready"
    return "not ready" if ready or machine == CONTROL else "unknown"


def _env() -> None:
    clients = [path.parent for name in programs.CLIENTS if (path := programs.program(name))]
    if len(clients) < len(programs.CLIENTS):
        raise StackError("the lab's kubectl and helm are not installed: run quicksand lab up")
    print(f'export PATH={shlex.quote(os.pathsep.join(map(str, clients)))}:"$PATH"')
    print(f"export KUBECONFIG={shlex.quote(str(KUBECONFIG))}")
    print(f"export QUICKSAND_CONTEXT={CONTEXT}")
    if os.environ.get("HTTPS_PROXY") or os.environ.get("https_proxy"):  # bypass it for the API server
        direct = filter(None, [os.environ.get("NO_PROXY") or os.environ.get("no_proxy"), address(CONTROL)])
        print(f"export NO_PROXY={shlex.quote(','.join(direct))}")


if __name__ == "__main__":
    main()
