"""The commands that inject a fault. Each fault is pushed as a metric, and shown as a band behind every dashboard panel.

The band of `freeze`, `stop` or `lose` lasts until `resume`, `start`, `restart` or `kill`. The band of `kill`, `restart`
or `failover` lasts until the component is ready again, and for at least one scrape.
"""

import sys
import time

from quicksand.runtimes.select import running
from quicksand.stack import Stack, StackError
lazy from quicksand.metrics import faults

COMMANDS = {
    "kill": "send SIGKILL to a component and its child processes; it is restarted",
    "lose": "send SIGKILL to a component without a restart; it stays down until start",
    "freeze": "send SIGSTOP to a component; its connections stay open until resume",
    "resume": "resume a frozen component",
    "restart": "restart a component gracefully",
    "start": "start a component that was stopped",
    "stop": "stop a component gracefully; it stays down until start",
}
LASTING = ("freeze", "stop", "lose")
SHOWN_SECONDS = 6  # the shortest band: Prometheus scrapes every 5 s, and might miss a shorter fault


def perform(stack: Stack, command: str, component: str) -> None:
    gateway = _gateway(stack)
    if command in LASTING:
        pushed = faults.begin(gateway, command, component)  # first, because a graceful stop takes seconds
        try:
            getattr(stack, command)(component)
        except Exception:
            faults.end(gateway, command, component)
            raise
    elif command in ("resume", "start"):
        getattr(stack, command)(component)
        pushed = _end_lasting(gateway, component)
    else:
        began = time.monotonic()
        with faults.fault(gateway, command, component) as pushed:
            getattr(stack, command)(*([] if command == "failover" else [component]))
            if command == "kill":
                stack.wait_ready(component)
            print(f"{component}: serves again after {time.monotonic() - began:.1f} s", flush=True)
            if pushed:
                time.sleep(max(0.0, began + SHOWN_SECONDS - time.monotonic()))
        _end_lasting(gateway, component)
    if not pushed:
        where = gateway or f"'{stack.name}'"
        print(f"no Pushgateway responds at {where}: dashboards will not show this fault", file=sys.stderr)


def clear_metrics(name: str) -> None:
    """Delete the metrics of a stack's active faults, before `up` or `down`. Do nothing if the stack is not running."""
    try:
        faults.end_all(_gateway(running(name)))
    except StackError:
        return


def _end_lasting(gateway: str, component: str) -> bool:
    return all([faults.end(gateway, fault, component) for fault in LASTING])  # noqa: C419  a list, so that every fault is ended


def _gateway(stack: Stack) -> str:
    """Return the Pushgateway's URL, or "" if the stack has none."""
    return stack.url("pushgateway") if "pushgateway" in stack.published else ""
