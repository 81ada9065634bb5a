"""Requests a planned Postgres switchover from Patroni, waits for it, and reports how long it took."""

import time
from collections.abc import Callable, Sequence
from concurrent.futures import Future, ThreadPoolExecutor

from quicksand.failover.node import FailoverError, Node

TIMEOUT_SECONDS = 60.0
POLL_SECONDS = 0.05
RETRY_SECONDS = 0.25
NO_CANDIDATE = "no good candidates"  # Patroni's error if the standby did not respond within two seconds
Report = Callable[[str], None]


def switch_over(nodes: Sequence[Node], password: str, report: Report, timeout_seconds: float = TIMEOUT_SECONDS) -> Node:
    """Promote the synchronous standby. Returns that node once it is writable and has a synchronous standby.

    Commits in flight are preserved, and connections to the old primary are closed. Raises `FailoverError`, and changes
    nothing, if there is no primary or no synchronous standby.
    """
    leader, standby = _primary_and_standby(nodes)
    old, new = leader.name(), standby.name()
    report(f"{old} is the primary; switching over to its synchronous standby {new}")
    started = time.monotonic()
    deadline, too_late = started + timeout_seconds, f"after {timeout_seconds:.0f} s"
    with ThreadPoolExecutor(1) as thread:
        request = thread.submit(_request, leader, old, new, password, timeout_seconds)
        _wait(standby.leads, request, deadline, f"{new} is not the primary {too_late}")
        report(f"{new} is the primary after {time.monotonic() - started:.1f} s")
        others = [node for node in nodes if node is not standby]  # the new primary may still report as a standby
        _wait(lambda: bool(_standbys(others)), request, deadline, f"{new} has no synchronous standby {too_late}")
        report(f"a synchronous standby again after {time.monotonic() - started:.1f} s")
    return standby


def _request(leader: Node, old: str, new: str, password: str, timeout_seconds: float) -> str:
    """Request the switchover. Returns the error, if any.

    Retries while the standby does not respond to the primary, for half of the timeout: the switchover needs the rest.
    """
    deadline = time.monotonic() + timeout_seconds / 2
    while NO_CANDIDATE in (rejection := leader.switch_over(old, new, password, timeout_seconds)):
        if time.monotonic() > deadline:
            break
        time.sleep(RETRY_SECONDS)
    return rejection


def _primary_and_standby(nodes: Sequence[Node]) -> tuple[Node, Node]:
    names = [node.name() for node in nodes]  # raises if a node does not respond
    leaders = [node for node in nodes if node.leads()]
    if not leaders:
        raise FailoverError(f"none of {', '.join(names)} is the primary now: wait for a promotion, or read their logs")
    standbys = _standbys(nodes)
    if not standbys:
        raise FailoverError(
            f"{leaders[0].name()} has no synchronous standby that could take over: wait until both nodes are healthy"
        )
    return leaders[0], standbys[0]


def _standbys(nodes: Sequence[Node]) -> list[Node]:
    return [node for node in nodes if node.follows_synchronously()]


def _wait(reached: Callable[[], bool], request: "Future[str]", deadline: float, message: str) -> None:
    while not reached():
        if request.done() and (rejection := request.result()):
            raise FailoverError(f"Patroni rejected the switchover: {rejection}")
        if time.monotonic() > deadline:
            raise FailoverError(f"{message}: read the logs of both nodes")
        time.sleep(POLL_SECONDS)
