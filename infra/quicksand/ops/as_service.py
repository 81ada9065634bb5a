"""`quicksand parked` and `outbox`: run the chassis' commands with a service's settings in the running stack."""

import argparse
import os
import runpy
import sys
from collections.abc import Callable
from pathlib import Path

from chassis import cli
from quicksand import runtimes
from quicksand.base import own_servers, programs
from quicksand.base.errors import StackError
from quicksand.base.parser import FORWARDED, Parser
from quicksand.base.services import ADDRESSES, SERVICES
from quicksand.clients.command import sentences
from quicksand.runtimes import compose, docker
from quicksand.runtimes.docker.container_stack import ContainerStack
from quicksand.runtimes.kubernetes import one_off
from quicksand.runtimes.kubernetes.stack import KubernetesStack


def main() -> None:
    run_as(_arguments().service, "chassis")


def run_as(service: str, module: str, *command: str, more_variables: Callable[[], dict[str, str]] = dict) -> None:
    """Run a module with this process' arguments and the service's settings, on any runtime.

    On Compose and Kubernetes, the container `tools` runs the module, and `command` is put before the arguments there.
    `more_variables` returns further environment variables. Raises `SystemExit` if the module ran in a container.
    """
    typed = [*command, *sys.argv[1:]]
    with sentences():
        if service not in SERVICES:
            raise StackError(f"there is no service '{service}': choose one of {', '.join(SERVICES)}")
        if os.environ.get("RUNTIME") == "remote":  # this process already runs in the container `tools`
            os.environ.update(more_variables() | _remote_variables(service))
        elif isinstance(stack := runtimes.running(), compose.ComposeStack):
            argv = ["compose", *stack.image_set.options, "run", "--rm", "--no-deps", "--no-TTY"]
            sys.exit(docker.show(*argv, f"--env={FORWARDED}=1", "tools", *typed, environment=stack.environment()))
        elif isinstance(stack, KubernetesStack):
            argv = ["env", f"{FORWARDED}=1", "python", "-m", "quicksand.cli.container"]
            sys.exit(one_off.run(stack.cluster, "tools", [*argv, *typed]))
        elif isinstance(stack, ContainerStack):  # Swarm has no container `tools`
            more = more_variables()
            argv = _exec(stack, service, *(f"--env={name}" for name in more))
            sys.exit(docker.show(*argv, module, *sys.argv[1:], environment=os.environ | more))
        else:
            os.environ.update(more_variables() | stack.variables(service))
    if not hasattr(sys.modules.get(module), "__path__"):
        sys.modules.pop(module, None)  # else runpy warns that the module is already imported
    runpy.run_module(module, run_name="__main__", alter_sys=True)


def output_as(service: str, *module_and_arguments: str) -> str:
    """Run a module with the service's settings, and return the output. Raises `StackError`.

    This works on the native runtime, on Swarm, and inside the container `tools`.
    """
    if os.environ.get("RUNTIME") == "remote":
        variables = _remote_variables(service)
    elif isinstance(stack := runtimes.running(), ContainerStack):
        return docker.run(*_exec(stack, service), *module_and_arguments)
    else:
        variables = stack.variables(service)
    argv = [sys.executable, "-m", *module_and_arguments]
    return programs.run(argv, name=service, env=os.environ | variables).stdout


def _remote_variables(service: str) -> dict[str, str]:
    """Return the service's environment for use inside the container `tools`."""
    secrets, declared = str(Path(os.environ["QUICKSAND_SECRETS"]) / service), SERVICES[service]
    found = {"QS_SECRETS_DIR": secrets, **declared.variables(**ADDRESSES), **own_servers.variables(service)}
    if not own_servers.in_use():  # override the container's default database, because a sidecar uses another server
        found |= declared.database_variables("compose") | declared.overridden()
    return declared.in_checkout(found)


def _exec(stack: ContainerStack, service: str, *options: str) -> list[str]:
    """Return Docker's arguments for running `python -m` in a ready instance."""
    if not (ready := [one for one in stack.containers.values() if one.service == service and one.ready]):
        raise StackError(f"no instance of {service} is ready: see quicksand status")
    return [*ready[0].engine, "exec", *options, ready[0].id, "python", "-m"]


def _arguments() -> argparse.Namespace:
    """Parse the arguments before the chassis does, so that `--help` and usage errors need no stack."""
    parser = Parser(prog="python -m quicksand.ops.as_service", description=__doc__)
    cli.add_commands(parser.add_subparsers(required=True))
    return parser.parse_args()


if __name__ == "__main__":
    main()
