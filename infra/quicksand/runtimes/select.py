"""Selects the runtime: finds where a named stack runs, or chooses where to start it."""

import os
import re
import sys
from contextlib import suppress
from importlib import import_module

from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.docker.pulling import RegistryError
from quicksand.runtimes.kubernetes import target
from quicksand.stack import Report, Stack, StackError, remembered

# The class of each runtime, as an import path relative to this package.
CLASSES = {
    "compose": "compose.ComposeStack",
    "swarm": "swarm.SwarmStack",
    "kubernetes": "kubernetes.stack.KubernetesStack",
    "native": "native.NativeStack",
    "remote": "remote.stack.RemoteStack",
    "reached": "remote.network_faults.ReachedStack",
}
# The runtimes that run on this host.
LOCAL = ("compose", "swarm", "native")
RUNTIMES = (*LOCAL, "kubernetes")  # Kubernetes is used only if the user has named a cluster
ELSEWHERE = ("remote", "reached")  # for stacks that were started elsewhere
PORTABLE = ("compose",)  # the runtimes that work without Linux
# The runtimes that `up` tries for a new stack, in order, with their names in messages. Swarm needs RUNTIME=swarm.
PLACES = {"compose": "containers", "native": "native processes"}


class ForeignError(StackError):
    """The stack with the default name was started by another clone."""


def implementation(runtime: str) -> type[Stack]:
    """Import and return a runtime's class. The import is lazy, because it is slow, and some runtimes need Linux."""
    module, _, name = CLASSES[runtime].rpartition(".")
    found: type[Stack] = getattr(import_module(f"quicksand.runtimes.{module}"), name)
    return found


def running(name: str | None = None, report: Report = lambda _: None) -> Stack:
    """Return the running stack of this name, on any runtime. The default is STACK, or this clone's last stack.

    Raises `StackError` if the stack is not running, and `ForeignError` if another clone started it and the user did not
    name it.
    """
    named = name or remembered.is_claimed()
    name = name or remembered.name_or_default()
    reason = f"'{name}' does not run: start it with: quicksand up --stack {name}"
    for runtime in reversed(_allowed(name)):  # try Compose last, because the container engine is the slowest to query
        try:
            stack = implementation(runtime)(name, report=report)
        except StackError as error:  # the native runtime rejects names and paths that Compose accepts
            reason = str(error)
            continue
        if stack.running:
            if not named and stack.checkout not in {None, CHECKOUT}:
                raise ForeignError(
                    f"'{name}' runs from another clone, {stack.checkout}: start one of your own, as in"
                    f" quicksand up --stack mine --base-port 9080, or name that one: STACK={name}"
                )
            return stack
    raise StackError(reason)


def for_up(name: str, report: Report = lambda line: print(line, file=sys.stderr)) -> tuple[str, str]:
    """Return the runtime for `up`, and the reason for the choice.

    In order of precedence: RUNTIME, the runtime where the stack runs, where it has data, or the first usable one.
    Only a pull shows whether containers are usable, so the last case pulls the missing images. Raises `StackError`.
    """
    if len(allowed := _allowed(name)) == 1:
        why = "its cluster is named" if allowed == ("kubernetes",) else "the native runtime needs Linux"
        return allowed[0], "RUNTIME says so" if os.environ.get("RUNTIME") else why
    with suppress(StackError):
        return running(name).runtime, "it runs that way already"
    if holders := _runtimes_with_data(name):
        others = [f"; {PLACES[other]} have data of '{name}', too (RUNTIME={other})" for other in holders[1:]]
        return holders[0], "".join(["its data is there", *others])
    try:
        containers = implementation("compose")(name, report=report)
        why = containers.check_requirements()
    except StackError as error:
        return _native_instead(name, error)
    try:
        containers.prepare()
    except RegistryError as error:
        if os.environ.get("IMAGE_SET"):  # the user wants containers
            raise
        return _native_instead(name, error)
    return "compose", why


def _native_instead(name: str, obstacle: StackError) -> tuple[str, str]:
    try:
        implementation("native")(name).check_requirements()
    except StackError as error:
        raise StackError(f"{obstacle}; {error}") from None
    cause = re.split(r" \(|: ", str(obstacle))[0]  # Docker's full error message would look like a failure of `up`
    return "native", f"starting without containers, because {cause} (RUNTIME=compose has the details)"


def for_down(name: str | None) -> str:
    """Choose the runtime for `down`: where the stack runs, or else where its data or other leftovers are."""
    try:
        return running(name).runtime
    except ForeignError:
        raise
    except StackError:
        name = name or remembered.name_or_default()
    if len(allowed := _allowed(name)) == 1:
        return allowed[0]
    if holders := _runtimes_with_data(name):
        return holders[0]
    return next((runtime for runtime in allowed if implementation(runtime)(name).exists), allowed[-1])


def is_on_cluster(name: str) -> bool:
    """Whether commands look for this stack on Kubernetes. Raises `StackError` if RUNTIME is invalid."""
    return _allowed(name) == ("kubernetes",)


def _runtimes_with_data(name: str) -> list[str]:
    """Return the runtimes that have databases of this stack, the most recently used runtime first.

    Raises `StackError` if the most recently used runtime cannot be queried.
    """
    last, found = remembered.runtime(name), []
    for runtime, place in PLACES.items():
        try:
            if implementation(runtime)(name).has_data:
                found.append(runtime)
        except StackError as error:
            if runtime == last:
                raise StackError(
                    f"'{name}' last ran in {place}, which have its data and cannot be queried ({error}): start the"
                    " engine, or begin without that data: RUNTIME=native"
                ) from None
    return sorted(found, key=lambda runtime: runtime != last)


def _allowed(name: str) -> tuple[str, ...]:
    """Return the candidate runtimes: RUNTIME, the stack's cluster, or all local ones. Raises `StackError`."""
    here = LOCAL if sys.platform == "linux" else PORTABLE
    forced = os.environ.get("RUNTIME")
    if not forced:
        return ("kubernetes",) if target.in_shell() or remembered.runtime(name) == "kubernetes" else here
    if forced in (*here, "kubernetes", *ELSEWHERE):
        return (forced,)
    if forced in RUNTIMES:
        raise StackError(f"RUNTIME={forced} needs Linux: leave it out, and the stack runs in containers")
    raise StackError(f"RUNTIME={forced} is invalid: choose one of {', '.join(RUNTIMES)}")
