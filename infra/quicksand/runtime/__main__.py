"""`python -m quicksand.runtime <command>`: one command line for every runtime's stacks. `--help` lists the commands."""

import argparse
import json
import os
import runpy
import shlex
import sys
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

from quicksand import home
from quicksand.cli import output
from quicksand.cli.parser import Parser
from quicksand.runtime import faults, starting
from quicksand.runtime.choice import RUNTIMES, for_down, implementation, running
from quicksand.stack import Component, StackError, remembered, rotation
from quicksand.stack.ports import BLOCK, parse_base
from quicksand.stack.rotation import KINDS, TOKENS
from quicksand.stack.settings import parse

ALL = "all"  # kinds of secrets

_say = partial(print, flush=True)


def main() -> None:
    """Run one command; a mistake of the user's is one sentence and exit status 1."""
    arguments = _parser().parse_args()
    for name in ("runtime", "confirm"):  # those who act on them read the environment
        if value := getattr(arguments, name, None):
            os.environ[name.upper()] = value
    try:
        with output.may_close():
            COMMANDS.get(arguments.command, _fault)(arguments)
    except StackError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        sys.exit(starting.INTERRUPTED)


def _parser() -> Parser:
    shared = Parser(add_help=False)
    shared.add_argument("--stack", help="its name (env STACK; or the last one that this clone has started)")
    shared.add_argument("--runtime", choices=RUNTIMES, help="how it runs (env RUNTIME; or as it does, or as it can)")
    root = Parser(
        prog="python -m quicksand.runtime", description="The whole deployment, in containers or as plain processes."
    )
    commands = root.add_subparsers(dest="command", required=True, metavar="command")

    def command(name: str, text: str) -> Parser:
        return commands.add_parser(name, parents=[shared], help=text, description=text)

    up = command("up", "start what does not run and wait until all of it serves")
    base = os.environ.get("BASE_PORT") or None
    up.add_argument("--base-port", default=base, help=f"the edge's port; {BLOCK - 1} more follow (env BASE_PORT)")
    up.add_argument("--replicas", type=int, help="instances of each service (as it declares)")
    up.add_argument("--set", action="append", default=[], metavar="SERVICE.QS_X=VALUE", help="a setting of a service")
    down = command("down", "stop everything; the data stays")
    down.add_argument("--volumes", action="store_true", help="delete the data too")
    down.add_argument("--confirm", metavar="STACK", help="its name again, to delete production's data (env CONFIRM)")
    command("status", "what runs, since when, on which ports")
    logs = command("logs", "the last lines of one log, or of all")
    logs.add_argument("component", nargs="?")
    logs.add_argument("--follow", "-f", action="store_true", help="and what comes after them")
    logs.add_argument("--lines", "-n", type=int, default=20)
    logs.add_argument("--order", metavar="ID", help="instead, all about one order; or a correlation id, or a trace")
    env = command("env", "addresses for a shell, or a component's own variables")
    env.add_argument("component", nargs="?")
    env.add_argument("--json", action="store_true")
    command("failover", "let the other Postgres node lead, and wait until both serve")
    for name, text in faults.COMMANDS.items():
        command(name, text).add_argument("component")
    rotate = command("rotate", "replace secrets while requests flow: the key of bearer tokens, or passwords")
    rotate.add_argument("kinds", nargs="*", metavar="kind", help=f"{', '.join((*KINDS, ALL))} ({TOKENS})")
    machine = "a machine of your own swarm, such as ssh://root@10.0.0.1; once for each of them"
    rotate.add_argument("--manager", action="append", default=[], help=machine)
    secrets = command("secrets", "make a directory of secrets of your own, for production")
    secrets.add_argument("directory", type=Path)
    return root


def _up(arguments: argparse.Namespace) -> None:
    settings, base_port = parse(arguments.set), parse_base(arguments.base_port)
    starting.up(arguments.stack, base_port=base_port, replicas=arguments.replicas, settings=settings)


def _down(arguments: argparse.Namespace) -> None:
    runtime = for_down(arguments.stack)
    name = arguments.stack or remembered.name_or_default()
    faults.forget(name)
    stack = implementation(runtime)(name, report=_say)
    stack.down(volumes=arguments.volumes)
    if arguments.volumes:
        remembered.deleted(name, named=bool(arguments.stack or os.environ.get("STACK")))
    print(f"'{stack.name}' is down" + ("; its data stays" if stack.exists else ""))


def _status(arguments: argparse.Namespace) -> None:
    components = running(arguments.stack).components()
    print(f"{'COMPONENT':<22}{'STATE':<12}{'PID':>8}{'FOR':>10}  PORTS")
    for one in components:
        ports = " ".join(map(str, one.ports))
        print(f"{one.name:<22}{one.state:<12}{one.pid or '-':>8}{_age(one):>10}  {ports}")
    sys.exit(0 if all(one.state == "ready" for one in components) else 1)


def _age(component: Component) -> str:
    if not component.pid:
        return "-"
    minutes, seconds = divmod(int(time.time() - component.started), 60)
    return f"{minutes // 60}h{minutes % 60:02}m" if minutes >= 60 else f"{minutes}m{seconds:02}s"


def _logs(arguments: argparse.Namespace) -> None:
    if arguments.order is None:
        running(arguments.stack).show_log(arguments.component, lines=arguments.lines, follow=arguments.follow)
        return
    if arguments.component or arguments.follow:
        raise StackError("--order tells what all components know until now: leave out the component and --follow")
    sys.argv[1:] = [*(["--stack", arguments.stack] if arguments.stack else []), "--", arguments.order]
    runpy.run_module("quicksand.story", run_name="__main__")  # only now: it is slow to import


def _env(arguments: argparse.Namespace) -> None:
    stack = running(arguments.stack)
    values = stack.variables(arguments.component) if arguments.component else stack.addresses
    shell = "\n".join(f"export {name}={shlex.quote(value)}" for name, value in values.items())
    print(json.dumps(values, indent=2) if arguments.json else shell)


def _failover(arguments: argparse.Namespace) -> None:
    faults.perform(running(arguments.stack, _say), "failover", "postgres")


def _fault(arguments: argparse.Namespace) -> None:
    faults.perform(running(arguments.stack, _say), arguments.command, arguments.component)
    print(f"{arguments.component}: {arguments.command} done")


def _rotate(arguments: argparse.Namespace) -> None:
    kinds = arguments.kinds or [TOKENS]
    if unknown := [kind for kind in kinds if kind not in (*KINDS, ALL)]:
        raise StackError(f"no secrets are called {unknown[0]}: choose from {', '.join((*KINDS, ALL))}")
    if arguments.manager:
        from quicksand.swarm import own  # noqa: PLC0415  `status` starts without it

        stack = own.find(arguments.stack, arguments.manager, _say)
    else:
        stack = running(arguments.stack, _say)
    try:
        rotation.rotate(stack, KINDS if ALL in kinds else kinds)
    except KeyboardInterrupt:
        raise StackError("interrupted: old secrets may still be accepted, so repeat the command") from None
    if {TOKENS, ALL} & {*kinds}:
        print("tokens are signed with a new key; those signed with the one before are valid until the next rotation")
    if {*kinds} != {TOKENS}:
        print("the old passwords are refused")


def _secrets(arguments: argparse.Namespace) -> None:
    from quicksand.compose.production import make_secrets  # noqa: PLC0415  `status` starts without it

    directory = home.expanded(arguments.directory)
    print(f"{make_secrets(directory)} secrets made in {directory}, which nobody else can enter; what was there stays")


COMMANDS: dict[str, Callable[[argparse.Namespace], None]] = {
    "up": _up,
    "down": _down,
    "status": _status,
    "logs": _logs,
    "env": _env,
    "failover": _failover,
    "rotate": _rotate,
    "secrets": _secrets,
}

if __name__ == "__main__":
    main()
