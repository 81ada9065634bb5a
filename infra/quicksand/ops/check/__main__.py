"""`quicksand check [SERVICE ..]`: run `python -m chassis check` where each service runs, with its settings.

With external servers, it then checks the observer: the read-only accounts of `verify` and `doctor`. Exits 0 if nothing
is missing, 1 if a connection or privilege is missing, and 2 if the check could not run.
"""

import os
import shlex
import subprocess
import sys
from collections.abc import Callable

from quicksand.base import env_file, own_servers
from quicksand.base.checkout import PYTHON
from quicksand.base.parser import EXIT_CANNOT_RUN, Parser
from quicksand.base.services import SERVICES
from quicksand.runtimes import select
from quicksand.stack import StackError, remembered
lazy from quicksand.runtimes import docker
lazy from quicksand.runtimes.compose import ComposeStack
lazy from quicksand.runtimes.kubernetes import one_off, stack
lazy from quicksand.runtimes.native import NativeStack, jobs  # it needs Linux

RUN = ("run", "--rm", "--no-deps", "-T")  # use a new container, because the service's container may fail to start
DEFINITIONS = "-m quicksand.topology definitions"
PLAIN_DEFINITIONS = f'QS_SECRETS_DIR="${{SECRETS:?}}" {shlex.quote(str(PYTHON))} {DEFINITIONS}'
COMPOSE_FILE = "own-servers.yml"
OBSERVER = ("-m", "quicksand.ops.check.needs", "--definitions")


def main() -> int:
    parser = Parser(
        prog="quicksand check", description="Check connections and privileges: docs/how-to/external-servers.md."
    )
    parser.add_argument("services", nargs="*", metavar="SERVICE", help=f"of {', '.join(SERVICES)}; default: all")
    parser.add_argument("--observer", action="store_true", help="check only the access of verify and doctor")
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    arguments = parser.parse_args()
    if unknown := [name for name in arguments.services if name not in SERVICES]:
        parser.error(f"there is no service '{unknown[0]}': choose from {', '.join(SERVICES)}")
    name = arguments.stack or remembered.name_or_default()
    services = arguments.services or ([] if arguments.observer else [*SERVICES])
    try:
        statuses = [*map(_checker(name), services)] if services else []
        if arguments.observer or (own_servers.in_use() and not arguments.services):
            statuses.append(_check_observer(name))
    except StackError as error:
        print(error, file=sys.stderr)
        return EXIT_CANNOT_RUN
    return EXIT_CANNOT_RUN if EXIT_CANNOT_RUN in statuses else int(any(statuses))


def _checker(name: str) -> Callable[[str], int]:
    """Return a function that checks one service on the stack's runtime, and returns the exit status."""
    runtime, _ = select.for_up(name)
    if runtime == "native":
        return _native_checker(name)
    if runtime == "compose":
        return _compose_checker(name)
    if runtime == "kubernetes":
        return _kubernetes_checker(name)
    raise StackError(f"with RUNTIME={runtime}, run this in a container of the service: python -m chassis check SERVICE")


def _native_checker(name: str) -> Callable[[str], int]:
    stack = NativeStack(name)

    def check(service: str) -> int:
        command = [str(PYTHON), *_arguments(service, PLAIN_DEFINITIONS)]
        overridden = SERVICES[service].in_checkout(SERVICES[service].overridden())  # also works before the first `up`
        variables = jobs.environment(stack.layout) | stack.variables(service) | overridden | {"STACK": name}
        return subprocess.run(command, env=variables, check=False).returncode  # noqa: S603  our own program

    return check


def _compose_checker(name: str) -> Callable[[str], int]:
    run, definitions = _compose(name)
    return lambda service: run("--env", f"STACK={name}", service, "python", *_arguments(service, definitions))


def _kubernetes_checker(name: str) -> Callable[[str], int]:
    cluster = stack.KubernetesStack(name).cluster
    return lambda service: one_off.run(cluster, f"check-{service}", ["python", *_arguments(service, PLAIN_DEFINITIONS)])


def _check_observer(name: str) -> int:
    """Check the observer's accounts from where `verify` will run: Compose's container `tools`, or else this host."""
    if COMPOSE_FILE in env_file.setting("COMPOSE_FILE"):
        run, definitions = _compose(name)
        return run("--entrypoint", "python", "tools", *OBSERVER, definitions)
    command = [str(PYTHON), *OBSERVER, PLAIN_DEFINITIONS]
    return subprocess.run(command, env={**os.environ, "STACK": name}, check=False).returncode  # noqa: S603  no shell


def _compose(name: str) -> tuple[Callable[..., int], str]:
    """Return a function that runs a container of this stack, and the command that prints the broker's definitions."""
    stack = ComposeStack(name)
    options, variables = stack.image_set.options, stack.environment()
    definitions = f"{shlex.join(['docker', 'compose', '-p', name, *options, *RUN])} secrets python {DEFINITIONS}"
    return lambda *arguments: docker.show("compose", *options, *RUN, *arguments, environment=variables), definitions


def _arguments(service: str, definitions: str) -> list[str]:
    return ["-m", "chassis", "check", service, "--definitions", definitions]


if __name__ == "__main__":
    sys.exit(main())
