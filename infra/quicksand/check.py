"""`python -m quicksand.check [SERVICE ..]`: runs `python -m chassis check` where each service runs, as it is set there.

Exit status 0 if nothing is missing, 1 if something is, 2 if that could not be checked.
"""

import shlex
import subprocess
import sys
from collections.abc import Callable

from quicksand.checkout import PYTHON
from quicksand.cli.parser import CANNOT, Parser
from quicksand.runtime import choice
from quicksand.services import SERVICES
from quicksand.stack import StackError, remembered

RUN = ("run", "--rm", "--no-deps", "-T")  # a container of its own: the service's may be unable to start
DEFINITIONS = "-m quicksand.topology definitions"


def main() -> int:
    parser = Parser(prog="python -m quicksand.check", description="Try what services need: docs/own-servers.md.")
    parser.add_argument("services", nargs="*", metavar="SERVICE", help=f"of {', '.join(SERVICES)}; default: all")
    parser.add_argument("--stack", help="a stack's name (env STACK)")
    arguments = parser.parse_args()
    if unknown := [name for name in arguments.services if name not in SERVICES]:
        parser.error(f"there is no service '{unknown[0]}': choose from {', '.join(SERVICES)}")
    try:
        check = _checker(arguments.stack or remembered.name_or_default())
        statuses = [check(service) for service in arguments.services or SERVICES]
    except StackError as error:
        print(error, file=sys.stderr)
        return CANNOT
    return 1 if any(statuses) else 0


def _checker(name: str) -> Callable[[str], int]:
    runtime, _ = choice.for_up(name)
    if runtime == "native":
        return _natively(name)
    if runtime == "compose":
        return _in_containers(name)
    raise StackError(f"with RUNTIME={runtime}, run this in a container of the service: python -m chassis check SERVICE")


def _natively(name: str) -> Callable[[str], int]:
    from quicksand.native import Stack, jobs  # noqa: PLC0415  it needs Linux

    stack = Stack(name)
    definitions = f'QS_SECRETS_DIR="${{SECRETS:?}}" {shlex.quote(str(PYTHON))} {DEFINITIONS}'

    def check(service: str) -> int:
        command = [str(PYTHON), *_words(service, definitions)]
        variables = jobs.environment(stack.layout) | stack.variables(service)
        return subprocess.run(command, env=variables, check=False).returncode  # noqa: S603  our own program

    return check


def _in_containers(name: str) -> Callable[[str], int]:
    from quicksand.compose import Stack, docker  # noqa: PLC0415  only where it is used

    stack = Stack(name)
    options, variables = stack.image_set.options, stack.environment()
    definitions = f"{shlex.join(['docker', 'compose', '-p', name, *options, *RUN])} secrets python {DEFINITIONS}"

    def check(service: str) -> int:
        words = _words(service, definitions)
        return docker.show("compose", *options, *RUN, service, "python", *words, environment=variables)

    return check


def _words(service: str, definitions: str) -> list[str]:
    return ["-m", "chassis", "check", service, "--definitions", definitions]


if __name__ == "__main__":
    sys.exit(main())
