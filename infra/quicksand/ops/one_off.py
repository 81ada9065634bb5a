"""`quicksand run-script` and `run-job`: run a script or a job with the code and settings of a running instance."""

import argparse
import os
import signal
import subprocess
import sys
from contextlib import suppress

from chassis import cli, one_off
from quicksand import runtimes
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.base.services import SERVICES
from quicksand.clients.command import sentences
from quicksand.runtimes import docker
from quicksand.runtimes.docker.container_stack import ContainerStack
from quicksand.runtimes.kubernetes.stack import KubernetesStack
from quicksand.stack import Client, Stack


def main() -> None:
    parser = Parser(prog="python -m quicksand.ops.one_off", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    cli.add_one_off_commands(commands)
    for command in commands.choices.values():
        command.add_argument("--stack", help="stack name (default: $STACK, or the last one started)")
    arguments = parser.parse_args()
    with sentences():
        if arguments.service not in SERVICES:
            raise StackError(f"there is no service '{arguments.service}': choose one of {', '.join(SERVICES)}")
        files = one_off.packed_files(arguments)
        argv = ("-u", "-m", "chassis", arguments.command, "--attached", *_forwarded(arguments))
        client = python_in(runtimes.running(arguments.stack), arguments.service, *argv)
    sys.exit(attached(client, files))


def _forwarded(arguments: argparse.Namespace) -> list[str]:
    if arguments.command == "run-job":
        options = (f"--{name}={value}" for name in ("due", "lost") if (value := getattr(arguments, name)))
        return [*filter(None, [arguments.service, arguments.name]), *options]
    if any(word.partition("=")[0] == "--stack" for word in arguments.words):
        raise StackError("--stack after the file would go to the script, on another stack: put it before the service")
    return [arguments.service, arguments.file, *arguments.words]


def python_in(stack: Stack, service: str, *argv: str) -> Client:
    """Return the command that runs Python in a ready instance, or as a native process. Raises `StackError`."""
    if isinstance(stack, KubernetesStack):
        for pod in stack.release().pods_of(service):
            if pod.ready:
                place = (f"--container={pod.container['name']}", pod.name)
                return Client(stack.cluster.kubectl("exec", "--stdin", *place, "--", "python", *argv))
    elif isinstance(stack, ContainerStack):
        for container in stack.containers.values():
            if container.service == service and container.ready:
                return Client(docker.command_line(*container.exec_arguments("python", *argv)))
    else:
        return Client([sys.executable, "-P", *argv], os.environ | stack.variables(service))
    raise StackError(f"no instance of {service} is ready: see quicksand status")


def attached(client: Client, files: bytes) -> int:
    """Run the client command, write `files` to its stdin, and return its exit status.

    On Ctrl-C or SIGTERM the pipe is closed, which tells the script or job to stop.
    """
    # Start a new session, so that the client survives Ctrl-C and can report how the script or job ended.
    command, variables = client.command, client.environment
    with subprocess.Popen(command, env=variables, stdin=subprocess.PIPE, start_new_session=True) as process:  # noqa: S603  no shell
        assert process.stdin
        signal.signal(signal.SIGTERM, signal.default_int_handler)
        with suppress(KeyboardInterrupt, BrokenPipeError), process.stdin as pipe:
            pipe.write(files)
            pipe.flush()
            process.wait()
    return process.returncode


if __name__ == "__main__":
    main()
