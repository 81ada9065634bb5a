"""`parked` and `outbox`: the chassis' own commands, with the settings that the service has in the running stack."""

import argparse
import os
import runpy
import sys
from pathlib import Path

from chassis import cli
from quicksand import runtimes
from quicksand.base import own_servers
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.base.services import ADDRESSES, SERVICES
from quicksand.clients.command import sentences
from quicksand.runtimes import compose, docker
from quicksand.runtimes.docker.container_stack import ContainerStack
from quicksand.runtimes.kubernetes import one_off
from quicksand.runtimes.kubernetes.stack import KubernetesStack


def main() -> None:
    run_as(_arguments().service, "chassis")


def run_as(service: str, module: str, *command: str) -> None:
    """Run a module with this process' arguments and the service's settings, on any runtime.

    `command` is what precedes these arguments in the container `tools`. Raises `SystemExit` if it ran in a container.
    """
    typed = [*command, *sys.argv[1:]]
    with sentences():
        if service not in SERVICES:
            raise StackError(f"there is no service '{service}': choose one of {', '.join(SERVICES)}")
        if os.environ.get("RUNTIME") == "remote":  # in the container
            os.environ["QS_SECRETS_DIR"] = str(Path(os.environ["QUICKSAND_SECRETS"]) / service)
            os.environ.update(SERVICES[service].variables(**ADDRESSES))
            os.environ.update(own_servers.variables(service))
        elif isinstance(stack := runtimes.running(), compose.ComposeStack):
            words = ["compose", *stack.image_set.options, "run", "--rm", "--no-deps", "--no-TTY", "tools"]
            sys.exit(docker.show(*words, *typed, environment=stack.environment()))
        elif isinstance(stack, KubernetesStack):
            sys.exit(one_off.run(stack.cluster, "tools", ["python", "-m", "quicksand.cli.container", *typed]))
        elif isinstance(stack, ContainerStack):  # Swarm has no container `tools`
            if not (ready := [one for one in stack.containers.values() if one.service == service and one.ready]):
                raise StackError(f"no instance of {service} is ready: see quicksand status")
            sys.exit(docker.show(*ready[0].engine, "exec", ready[0].id, "python", "-m", module, *sys.argv[1:]))
        else:
            os.environ.update(stack.variables(service))
    if not hasattr(sys.modules.get(module), "__path__"):
        sys.modules.pop(module, None)  # runpy warns of a plain module that is imported already
    runpy.run_module(module, run_name="__main__", alter_sys=True)


def _arguments() -> argparse.Namespace:
    """Read here, too: the help and a mistake need no stack."""
    parser = Parser(prog="python -m quicksand.ops.as_service", description=__doc__)
    cli.add_commands(parser.add_subparsers(required=True))
    return parser.parse_args()


if __name__ == "__main__":
    main()
