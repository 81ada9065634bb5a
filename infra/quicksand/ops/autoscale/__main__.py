"""`quicksand autoscale [SERVICE ..]`: add an instance while a backlog lasts, and remove it later.

For Compose, Swarm and Kubernetes. It runs until it is interrupted, and leaves the instances as they are then.
"""

import argparse
import os
import signal
import sys
import time
from functools import partial

from chassis import durations
from quicksand import runtimes
from quicksand.base.parser import Parser
from quicksand.base.services import SERVICES
from quicksand.clients.prometheus import Prometheus
from quicksand.ops.autoscale import engines
from quicksand.ops.autoscale.decision import Policy
from quicksand.ops.autoscale.scaler import Scaler
from quicksand.runtimes.swarm import own
from quicksand.stack import StackError, lock

EDGE_SLOTS = 10  # the most instances of a service that the edge can route to: see infra/edge/compose.cfg
TIMEOUT_SECONDS = 10.0
ADDRESSES = ("PROMETHEUS_URL", "PUSHGATEWAY_URL")


def main() -> None:
    """Run the command. Exits 2 for a usage error, and 1 for any other error."""
    arguments = parse(sys.argv[1:])
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # a supervisor's SIGTERM acts as Ctrl-C
    try:
        _scaler(arguments).run()
    except StackError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        _log("ended: the instances stay as they are")


def parse(argv: list[str]) -> argparse.Namespace:
    parser = Parser(prog="quicksand autoscale", description=__doc__)
    add = parser.add_argument
    add("services", nargs="*", metavar="SERVICE", help="services to scale (all)")
    add("--stack", help="stack name (default: $STACK, or the last one started)")
    add("--min", type=int, help="minimum instances per service (as the stack declares)")
    add("--max", type=int, default=4, help="maximum instances per service (4)")
    add(
        "--backlog",
        type=durations.positive_seconds,
        default=5,
        metavar="SECONDS",
        help="scale up above this time to drain (5)",
    )
    add(
        "--pause",
        type=durations.positive_seconds,
        default=30,
        metavar="SECONDS",
        help="cooldown between scaling steps (30)",
    )
    add(
        "--calm",
        type=durations.positive_seconds,
        default=300,
        metavar="SECONDS",
        help="scale down after this long with spare capacity (300)",
    )
    machine = "a node of your Swarm cluster, such as ssh://root@10.0.0.1; repeat for each node"
    add("--manager", action="append", default=[], help=machine)
    arguments = parser.parse_args(argv)
    if unknown := [service for service in arguments.services if service not in SERVICES]:
        parser.error(f"there is no service '{unknown[0]}', only {', '.join(SERVICES)}")
    if not 1 <= (1 if arguments.min is None else arguments.min) <= arguments.max <= EDGE_SLOTS:
        parser.error(f"--min and --max must be from 1 to {EDGE_SLOTS}, and --min not above --max")
    return arguments


def _scaler(arguments: argparse.Namespace) -> Scaler:
    stack = own.find(arguments.stack, arguments.manager) if arguments.manager else runtimes.running(arguments.stack)
    engine = engines.for_stack(stack, _log)
    known = os.environ if arguments.manager else stack.addresses
    if missing := [name for name in ADDRESSES if not known.get(name)]:
        advice = "set that variable" if arguments.manager else "see quicksand status"
        raise StackError(f"autoscale needs the {missing[0]} of '{stack.name}': {advice}")
    policies = {}
    for service in arguments.services or SERVICES:
        fewest = arguments.min or engine.declared(service)
        if fewest > arguments.max:
            raise StackError(f"{service} is started with {fewest} instances: raise --max, or name a lower --min")
        policies[service] = Policy(fewest, arguments.max, arguments.backlog, arguments.pause, arguments.calm)
    bounds = (f"{service} at {one.min_instances} to {one.max_instances}" for service, one in policies.items())
    _log(f"keeps {', '.join(bounds)} instances, until it is interrupted")
    prometheus = Prometheus(known["PROMETHEUS_URL"], TIMEOUT_SECONDS)
    return Scaler(engine, prometheus, known["PUSHGATEWAY_URL"], policies, _log, partial(lock.held, stack))


def _log(message: str) -> None:
    print(f"{time.strftime('%H:%M:%S')}  {message}", flush=True)


if __name__ == "__main__":
    main()
