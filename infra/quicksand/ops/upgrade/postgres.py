"""Moves the databases to the newest installed major version of PostgreSQL, and back.

The steps run on the stopped nodes, in `quicksand.archive.upgrade`. After each of them, either direction can follow.
"""

import json
import os
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace

from quicksand.archive.upgrade import KEPT
from quicksand.base import backup_settings
from quicksand.base.checkout import CHECKOUT
from quicksand.base.interrupts import DETACHED
from quicksand.base.services import SERVICES
from quicksand.ops.backup.nodes import run_on_node
from quicksand.ops.upgrade import MANUAL
from quicksand.runtimes import docker
from quicksand.runtimes.compose.stack import ComposeStack
from quicksand.runtimes.docker import preflight
from quicksand.runtimes.docker.container_stack import ARCHIVE
from quicksand.stack import Client, Report, Stack, StackError
from quicksand.topology.files import is_marker
lazy from quicksand.runtimes.native import NativeStack, patroni  # needs Linux

NODES = ComposeStack.postgres
# Links the user's settings for pgBackRest, as the image's start.sh does.
IN_CONTAINER = ("-c", 'ln -s "$SECRETS/backup_conf" /tmp/backup_conf && exec "$@"', "sh", *ARCHIVE)
GO_ON = "no data is lost; correct that and repeat the command, or go back with: quicksand up --undo-upgrade postgres"


@dataclass(frozen=True)
class Node:
    """A node's major versions, 0 for none: those that are `installed`, and those of its data directories.

    `kept` is the cluster from before an upgrade, and `pending` one that has yet to go live. The other fields describe
    the live cluster, or the one that the node had last.
    """

    name: str
    installed: list[int]
    live: int
    kept: int
    pending: int
    identifier: int
    timeline: int
    primary: bool


@contextmanager
def upgrade(stack: Stack, report: Report) -> Iterator[None]:
    """Upgrade the primary's cluster, unless that is done. After the block, take the new cluster's first backup."""
    steps = Steps(stack)
    nodes = steps.nodes()
    new, kept = max(nodes[0].installed), max(each.kept for each in nodes)
    old = min(each.live or each.pending or new for each in nodes)
    if not any(each.live or each.pending for each in nodes):
        advice = "go back with: quicksand up --undo-upgrade postgres" if kept else "see quicksand up"
        raise StackError(f"no Postgres node has a cluster to upgrade or to start: {advice}")
    if old >= new and not kept:
        raise StackError(f"the databases are of PostgreSQL {old} already, and no newer one is installed: see {MANUAL}")
    if old < new and kept:
        raise StackError(f"first delete '{KEPT}', the data of PostgreSQL {kept} from the last upgrade: see {MANUAL}")
    if old not in nodes[0].installed:
        raise StackError(f"pg_upgrade needs PostgreSQL {old}, too: set IMAGE_POSTGRES_OLD in .env to its image")
    if old < new:
        report(f"stopping '{stack.name}'; from here on, you can repeat the command, or give --undo-upgrade instead")
        stack.down()
        primary = last_primary(steps.nodes())
        report(f"{primary}: taking a backup of PostgreSQL {old}, and checking it for {new}")
        steps.run(primary, "check")
        for standby in {*NODES} - {primary}:
            steps.run(standby, "retire")
        report(f"{primary}: upgrading a copy of the databases, and rebuilding their indexes")
        steps.run(primary, "run")
    yield
    report(f"taking a backup of PostgreSQL {new}")
    run_on_node(stack, stack.primary, "take")
    report(f"the databases run on PostgreSQL {new}; now run: quicksand verify --stack {stack.name}")
    report(f"their old data stays in '{KEPT}' until you delete it: see {MANUAL}")


@contextmanager
def undo(stack: Stack, report: Report) -> Iterator[None]:
    """Put the old cluster back. If the new one has run, its commits are lost, and CONFIRM must name the stack."""
    steps = Steps(stack)
    nodes = steps.nodes()
    keeper = next((each for each in nodes if each.kept), None)
    old = keeper.kept if keeper else max(each.live for each in nodes)
    if old and isinstance(stack, ComposeStack) and max(nodes[0].installed) != old:
        raise StackError(f"first set IMAGE_POSTGRES in .env back to the image of PostgreSQL {old}")
    if keeper and keeper.kept not in keeper.installed:
        raise StackError(f"first install postgresql-{keeper.kept} again")
    if keeper and any(each.live for each in nodes):
        if os.environ.get("CONFIRM") != stack.name:
            raise StackError(
                "nothing was changed: to let the databases forget everything since the upgrade, add"
                f" --confirm {stack.name}"
            )
        _purge_queues(stack)
    if keeper:
        stack.down()
        for other in {*NODES} - {keeper.name}:
            steps.run(other, "retire")
        steps.run(keeper.name, "undo")
        report(f"the databases of PostgreSQL {keeper.kept} are back, as they were before the upgrade")
    else:
        report(f"no node has a directory '{KEPT}' to go back to, so the databases stay as they are")
    yield


def last_primary(nodes: list[Node]) -> str:
    """Return the node that has every commit. Raises `StackError` if the nodes' data leaves a doubt."""
    latest = [each for each in nodes if each.primary and each.timeline == max(one.timeline for one in nodes)]
    if len(latest) != 1 or len({each.identifier for each in nodes}) != 1:
        raise StackError(
            "nothing was changed, because the Postgres nodes did not stop as a primary and its standby: run"
            " quicksand up on the old version until both are ready, then repeat the command"
        )
    return latest[0].name


def _purge_queues(stack: Stack) -> None:
    """Delete the messages of the time after the upgrade. The markers go too, so the services republish the rest."""
    if "rabbitmq" not in (each.name for each in stack.components() if each.state == "ready"):
        raise StackError(
            "nothing was changed, because the broker must run to be emptied: start it with quicksand up, and repeat the"
            " command even if Postgres fails to start"
        )
    stack.close()
    for vhost in (service.vhost for service in SERVICES.values()):
        rows = stack.control("rabbitmq", "list_queues", "--vhost", vhost, "--formatter", "json", "name", "messages")
        queues = [row["name"] for row in json.loads(rows) if row["messages"] != 0]
        for queue in sorted(queues, key=is_marker, reverse=True):  # the marker first, so that a kill loses no event
            stack.control("rabbitmq", "purge_queue", "--vhost", vhost, queue)


class Steps:
    """Runs steps on the nodes' data, with this checkout's code, whether or not the stack runs."""

    def __init__(self, stack: Stack) -> None:
        self._stack = stack
        self._client = _in_containers(stack) if isinstance(stack, ComposeStack) else _natively(stack.name)

    def nodes(self) -> list[Node]:
        """Describe the nodes. Stops nodes that have no cluster, because only then can a killed step be repaired."""
        found = [Node(name, **json.loads(self.run(name, "show"))) for name in NODES]
        if self._stack.running and not any(each.live or each.pending for each in found):
            self._stack.down()
            return self.nodes()
        return found

    def run(self, node: str, step: str) -> str:
        """Return the step's output. The step is cancelled if this process ends. Raises `StackError`."""
        client, pipe = self._client(node, f"upgrade-{step}"), subprocess.PIPE
        options = {"env": client.environment, "cwd": CHECKOUT, "stdin": pipe, "stdout": pipe, **DETACHED}
        with subprocess.Popen(client.command, text=True, **options) as process:  # noqa: S603  no shell
            assert process.stdout is not None
            output: str = process.stdout.read()
            if process.wait():
                raise StackError(f"the step '{step}' has failed on {node}, see above: {GO_ON}")
        return output


def _in_containers(stack: ComposeStack) -> Callable[[str, str], Client]:
    chosen, variables = stack.image_set, stack.environment()
    preflight.check_all(stack.name, variables, chosen)
    compose = ("compose", "--progress=quiet", *chosen.options)
    if docker.show(*compose, "build", NODES[0], environment=variables):
        raise StackError("nothing was changed, because the image of the Postgres nodes could not be built: see above")
    run = (*compose, "run", "--rm", "--no-deps", "--no-TTY", "--entrypoint", "sh")
    return lambda node, step: Client(docker.command_line(*run, node, *IN_CONTAINER, step), variables)


def _natively(name: str) -> Callable[[str, str], Client]:
    stack = NativeStack(name)
    backup_settings.reject_forgotten(stack.plan.backup_conf)
    layout, plan = stack.layout, replace(stack.plan, backup_conf=str(backup_settings.file()))
    stack.archive(NODES[0], "show")  # raises for a stack without Patroni
    patroni.configure(layout, plan)
    return lambda node, step: Client(patroni.archive(layout, plan, node, step))
