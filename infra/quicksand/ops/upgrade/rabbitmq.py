"""Moves the broker to another series: in place if that series opens the data, and otherwise as a new, empty broker.

The broker itself decides that, by refusing to boot. After a replacement the services republish their outboxes, as
after any loss of the broker's data.
"""

import os
import re
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime

from quicksand.base.services import HOSTED
from quicksand.ops.upgrade import MANUAL
from quicksand.runtimes import docker
from quicksand.runtimes.compose.stack import ComposeStack
from quicksand.stack import JOB_SECONDS, Report, Stack, StackError
from quicksand.stack.alarms import REFUSAL
from quicksand.topology.files import read_definitions
from quicksand.topology.management import Management, ManagementError
from quicksand.topology.partitions import declared, extended, with_live_partitions
lazy from quicksand.ops.upgrade import broker_losses
lazy from quicksand.runtimes.native import NativeStack, jobs, rabbitmq  # needs Linux
lazy from quicksand.topology.apply import import_definitions  # the chassis does not load on Windows

BROKER = "rabbitmq"
REFUSED = (
    "this RabbitMQ does not open the earlier series' data, which lacks a feature flag. If that is the previous series,"
    " run it once more for: quicksand admin rabbitmq enable_feature_flag all. Or start an empty broker, to which the"
    f" services republish their events: quicksand up --upgrade rabbitmq ({MANUAL})"
)
QUERY_SECONDS = 5.0


def up(stack: Stack, start: Callable[[], bool], report: Report, *, replace: bool) -> bool:
    """Call `start`, the stack's `up`. If the broker refuses its data, `replace` that, or raise `StackError`.

    Each step leaves a state from which the next call continues.
    """
    if stack.running:
        _enable_feature_flags(stack, report)
    try:
        return start()
    except StackError as error:
        if _has_refused(stack, error):
            stack.stop(BROKER)
            if not replace:
                raise StackError(REFUSED) from None
            _set_data_aside(stack, report)
        elif not _lacks_partitions(stack):  # it does after a kill before their declaration, or a loss of its data
            raise
    if (count := _partitions(stack)) > declared(definitions := read_definitions()):
        report(f"declaring the queues of {count} partitions, without which no service starts")
        stack.start(BROKER)
        if problems := import_definitions(extended(definitions, count), _management(stack)):
            raise StackError(f"rabbitmq {problems[0]}: repeat the command")
    return start()


def _set_data_aside(stack: Stack, report: Report) -> None:
    try:
        losses = broker_losses.possible(stack)
    except StackError as error:
        advice = "repair it, or leave out a new service until the broker is upgraded"
        raise StackError(
            f"the broker's data is unchanged, because a database is not ready: {advice}\n{error}"
        ) from None
    if losses:
        report("\n  ".join(["a new broker would not get back:", *losses]))
        if os.environ.get("CONFIRM") != stack.name:
            raise StackError(f"the broker's data is unchanged; to accept that loss, add: --confirm {stack.name}")
    stack.close()  # nothing is published before all queues exist
    broker_losses.keep_outboxes(stack)
    kept = f"mnesia-until-{datetime.now(UTC):%Y%m%dT%H%M%SZ}"
    home = _in_home(stack, f"mv mnesia {kept}; pwd")
    report(f"rabbitmq starts empty; its old data stays in {home}/{kept} until you delete it")


def _partitions(stack: Stack) -> int:
    """Return the number of partitions that the services consume, including those of `quicksand partitions`."""
    return max((int(stack.sql("SELECT count(*) FROM partitions", one.database)) for one in HOSTED.values()), default=0)


def _lacks_partitions(stack: Stack) -> bool:
    with suppress(KeyError, StackError, ManagementError):  # a server is down, which the error of `up` explains
        return _partitions(stack) > declared(with_live_partitions(read_definitions(), _management(stack)))
    return False


def _enable_feature_flags(stack: Stack, report: Report) -> None:
    """Enable the running broker's stable feature flags if a later series, which may require them, is about to start.

    A flag cannot be disabled, so any earlier moment would close the way back to the previous series.
    """
    try:
        management = _management(stack)
        management.timeout_seconds = QUERY_SECONDS
        flags, running = management.get("feature-flags"), management.get("overview")["rabbitmq_version"]
    except KeyError, OSError, StackError, ManagementError:  # only the broker is down
        return
    disabled = [flag["name"] for flag in flags if (flag["state"], flag["stability"]) == ("disabled", "stable")]
    if disabled and _series(_in_home(stack, "rabbitmqctl version")) > _series(running):
        report(f"enabling the feature flags of RabbitMQ {running} for the next series: {', '.join(disabled)}")
        try:
            for name in disabled:
                _management(stack).put("feature-flags", name, "enable", body={})
        except ManagementError as error:
            raise StackError(f"RabbitMQ {running} keeps running, because {error}: repeat the command") from None


def _series(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)[:2]]


def _management(stack: Stack) -> Management:
    return Management(stack.url(BROKER), "topology", stack.secret("topology"))


def _has_refused(stack: Stack, error: StackError) -> bool:
    if isinstance(stack, ComposeStack):  # the error may show the log of another container
        with suppress(StackError):
            broker = stack.find(BROKER)
            return not broker.ready and REFUSAL in docker.combined_output("logs", "--tail", "100", broker.id)
    return REFUSAL in str(error)


def _in_home(stack: Stack, script: str) -> str:
    """Run a script in the broker's data directory, with the programs that `up` starts. Returns its last line."""
    arguments = ("-ec", f'cd "$HOME"; {script}')
    if isinstance(stack, ComposeStack):
        run = ("compose", *stack.image_set.options, "run", "--rm", "--no-deps", "--no-TTY", "--entrypoint", "sh")
        output = docker.run(*run, BROKER, *arguments, environment=stack.environment(), timeout_seconds=JOB_SECONDS)
    else:
        layout = NativeStack(stack.name).layout
        variables = {**stack.variables(BROKER), "PATH": f"{rabbitmq.BINARIES}:{jobs.PATH}"}
        output = jobs.run(layout, "rabbitmq-upgrade", ["sh", *arguments], env=variables)
    return output.strip().rpartition("\n")[2]
