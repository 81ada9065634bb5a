"""Switches over before a Postgres node stops, as in a pod's preStop hook. Only that node's address is needed."""

import time

from quicksand.failover.node import FailoverError, Node
from quicksand.failover.switch import NO_CANDIDATE, POLL_SECONDS, Report

TIMEOUT_SECONDS = 20.0  # must leave enough of the pod's grace period for the node to shut down afterwards


def hand_over(node: Node, password: str, report: Report, timeout_seconds: float = TIMEOUT_SECONDS) -> Node | None:
    """If this node is the primary, switch over to its synchronous standby. Returns the new primary when writable.

    Returns `None` at once if the node is down, is a standby, or has no synchronous standby that responds. Raises
    `FailoverError` if Patroni rejects the switchover, and after the timeout.
    """
    started = time.monotonic()
    deadline = started + timeout_seconds
    while (remaining := deadline - time.monotonic()) > 0:
        if not node.leads():
            report("no switchover: this node is not the primary")
            return None
        standby = node.synchronous_standby()
        if standby is None or not standby.follows_synchronously():
            report("no switchover: no synchronous standby can take over")
            return None
        new = standby.name()
        rejection = node.switch_over(node.name(), new, password, remaining)
        if NO_CANDIDATE in rejection:  # retry: the standby was too busy to respond, or is stopping too
            time.sleep(POLL_SECONDS)
            continue
        while not standby.leads():
            if rejection:
                raise FailoverError(f"the switchover to {new} has failed: {rejection}")
            if time.monotonic() > deadline:
                raise FailoverError(f"{new} is not the primary after {timeout_seconds:.0f} s: read its log")
            time.sleep(POLL_SECONDS)
        report(f"{new} is the primary after {time.monotonic() - started:.1f} s")
        return standby
    raise FailoverError(f"Patroni has not reached the synchronous standby within {timeout_seconds:.0f} s: read its log")
