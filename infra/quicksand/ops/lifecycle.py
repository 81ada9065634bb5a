"""The commands that start, stop and inspect a stack, or inject a fault, on any runtime. `--help` lists them."""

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
from typing import Any

from quicksand.base import home, output
from quicksand.base.checkout import CHECKOUT
from quicksand.base.parser import Parser
from quicksand.base.ports import BLOCK, parse_base
from quicksand.base.project import PROJECT
from quicksand.base.services import EXTERNAL
from quicksand.base.shared_secrets import SHARED_SECRETS
from quicksand.ops import external, faults, starting
from quicksand.ops.logs import print_as_text
from quicksand.ops.upgrade import SERVERS, Upgrades
from quicksand.runtimes.kubernetes import target
from quicksand.runtimes.select import RUNTIMES, for_down, implementation, running
from quicksand.stack import Component, Stack, StackError, lock, remembered, rotation
from quicksand.stack.rotation import KINDS, TOKENS
from quicksand.stack.settings import parse
lazy from quicksand.runtimes.docker import production
lazy from quicksand.runtimes.swarm import own

ALL = "all"  # stands for every kind of secret in `rotate`

_print = partial(print, flush=True)


def main() -> None:
    """Run one command. Exits 1 with a one-line message if it fails."""
    arguments = _parser().parse_args()
    for name in ("runtime", "confirm"):  # the runtimes read these options from the environment
        if value := getattr(arguments, name, None):
            os.environ[name.upper()] = value
    _export_cluster(arguments)
    try:
        with output.may_close():
            COMMANDS.get(arguments.command, _fault)(arguments)
    except StackError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        sys.exit(starting.interrupted(getattr(arguments, "stack", None)))


def _export_cluster(arguments: argparse.Namespace) -> None:
    """Pass the Kubernetes options on through the environment. Giving any of them selects Kubernetes."""
    values = os.pathsep.join(getattr(arguments, "values", []))
    given = {target.CONTEXT: getattr(arguments, "context", ""), target.NAMESPACE: getattr(arguments, "namespace", "")}
    for variable, value in (
        given | {target.REGISTRY: getattr(arguments, "registry", ""), target.VALUES: values}
    ).items():
        if value:
            if (arguments.runtime or "kubernetes") != "kubernetes":
                sys.exit(
                    f"--{variable.partition('_')[2].lower()} is for Kubernetes: leave out --runtime {arguments.runtime}"
                )
            os.environ.update({variable: value, "RUNTIME": "kubernetes"})


def _parser() -> Parser:
    shared = Parser(add_help=False)
    shared.add_argument("--stack", help="stack name (default: $STACK, or the last one started)")
    shared.add_argument("--runtime", choices=RUNTIMES, help="default: $RUNTIME, the stack's current one, or detected")
    root = Parser(
        prog="python -m quicksand.ops.lifecycle",
        description="Manage the stack, in containers or on the native runtime.",
    )
    commands = root.add_subparsers(dest="command", required=True, metavar="command")

    def command(name: str, text: str) -> Parser:
        return commands.add_parser(name, parents=[shared], help=text, description=text)

    up = command("up", "start the stack, and wait until it is ready")
    base = os.environ.get("BASE_PORT") or None
    up.add_argument("--base-port", default=base, help=f"the edge's port; {BLOCK - 1} more follow (env BASE_PORT)")
    up.add_argument("--replicas", type=int, help="instances of each service (default: as in service.toml)")
    up.add_argument("--set", action="append", default=[], metavar="SERVICE.QS_X=VALUE", help="override a setting")
    accept = "deploy a breaking change of this event, effect or timer; repeatable"
    up.add_argument("--accept", action="append", default=[], metavar="NAME", help=accept)
    server: dict[str, Any] = {"action": "append", "default": [], "choices": SERVERS, "metavar": "SERVER"}
    up.add_argument("--upgrade", **server, help=f"move to a new major version of {' or '.join(SERVERS)}; repeatable")
    up.add_argument("--undo-upgrade", **server, help="go back to the data from before --upgrade; repeatable")
    up.add_argument("--confirm", metavar="STACK", help="the stack's name, to accept a loss of data that these two name")
    cluster = up.add_argument_group("on Kubernetes; each is kept for the next commands")
    cluster.add_argument("--context", help=f"of kubectl; its current one is never used (env {target.CONTEXT})")
    cluster.add_argument("--namespace", help=f"it is created if it is missing (env {target.NAMESPACE})")
    cluster.add_argument("--registry", help="where to push the images, or local; the lab needs none")
    cluster.add_argument("--values", action="append", default=[], metavar="FILE", help="the chart's values; repeatable")
    down = command("down", "stop the stack, and keep its data")
    down.add_argument("--volumes", action="store_true", help="also delete the data")
    down.add_argument("--confirm", metavar="STACK", help="the stack's name, to delete production data (env CONFIRM)")
    command("status", "show each component's state, uptime and ports")
    logs = command("logs", "show the logs of one component, or of all")
    logs.add_argument("component", nargs="?")
    logs.add_argument("--follow", "-f", action="store_true", help="keep printing new lines")
    logs.add_argument("--lines", "-n", type=int, default=20)
    logs.add_argument("--format", choices=("text", "json"), help="default: text on a terminal, otherwise json")
    about = f"show all lines of one {PROJECT.subject}, correlation id or trace"
    logs.add_argument(f"--{PROJECT.subject}", "--subject", dest="subject", metavar="ID", help=about)
    env = command("env", "print the stack's addresses, or the environment of a component or external service")
    env.add_argument("component", nargs="?")
    env.add_argument("--json", action="store_true")
    command("failover", "switch over to the Postgres standby, and wait until both nodes are ready")
    for name, text in faults.COMMANDS.items():
        command(name, text).add_argument("component")
    rotate = command("rotate", "rotate the token signing key or passwords, without downtime")
    rotate.add_argument("kinds", nargs="*", metavar="kind", help=f"{', '.join((*KINDS, ALL))} ({TOKENS})")
    machine = "a node of your Swarm cluster, such as ssh://root@10.0.0.1; repeat for each node"
    rotate.add_argument("--manager", action="append", default=[], help=machine)
    secrets = command("secrets", "generate a directory of passwords and keys for production")
    secrets.add_argument("directory", type=Path)
    lasting = "also write ENVIRONMENT=production and SECRETS into .env, for every shell"
    secrets.add_argument("--production", action="store_true", help=lasting)
    return root


def _up(arguments: argparse.Namespace) -> None:
    settings, base_port = parse(arguments.set), parse_base(arguments.base_port)
    starting.up(
        arguments.stack,
        base_port=base_port,
        replicas=arguments.replicas,
        settings=settings,
        accept=arguments.accept,
        upgrades=Upgrades(arguments.upgrade, arguments.undo_upgrade),
    )


def _down(arguments: argparse.Namespace) -> None:
    name = arguments.stack or remembered.name_or_default()
    if arguments.confirm and arguments.confirm != name:
        raise StackError(
            f"--confirm names '{arguments.confirm}', but this would stop '{name}': add --stack {arguments.confirm}"
        )
    runtime = for_down(arguments.stack)
    faults.clear_metrics(name)
    stack = implementation(runtime)(name, report=_print)
    if arguments.volumes and not (arguments.stack or remembered.is_claimed()):
        _reject_foreign_data(stack)
    stack.down(volumes=arguments.volumes)
    if arguments.volumes:
        remembered.deleted(name, named=bool(arguments.stack or os.environ.get("STACK")))
    print(f"'{stack.name}' is down" + ("; its data stays" if stack.exists else ""))


def _reject_foreign_data(stack: Stack) -> None:
    """Raise `StackError` if the stack's data belongs to another clone of the repository, even if the stack is down."""
    try:
        owner = stack.checkout
    except StackError:
        return  # the stack has never been started
    if owner is not None and owner != CHECKOUT and owner.exists():
        raise StackError(
            f"'{stack.name}' has the data of another clone, {owner}: to delete it, name it:"
            f" quicksand down --volumes --stack {stack.name}"
        )


def _status(arguments: argparse.Namespace) -> None:
    components = running(arguments.stack).components()
    on_nodes = any(one.node for one in components)
    print(f"{'COMPONENT':<22}{'STATE':<12}{'NODE' if on_nodes else 'PID':>8}{'FOR':>10}  PORTS")
    for one in components:
        ports = " ".join(map(str, one.ports))
        where = one.node if on_nodes else one.pid
        print(f"{one.name:<22}{one.state:<12}{where or '-':>8}{_age(one):>10}  {ports}")
    sys.exit(0 if all(one.state == "ready" for one in components) else 1)


def _age(component: Component) -> str:
    if not (component.pid or (component.node and component.started)):
        return "-"
    minutes, seconds = divmod(int(time.time() - component.started), 60)
    return f"{minutes // 60}h{minutes % 60:02}m" if minutes >= 60 else f"{minutes}m{seconds:02}s"


def _logs(arguments: argparse.Namespace) -> None:
    if arguments.subject is None:
        if arguments.format == "text" or (arguments.format is None and sys.stdout.isatty()):
            options = [f"--lines={arguments.lines}", *(["--follow"] if arguments.follow else [])]
            options += [f"--stack={arguments.stack}"] if arguments.stack else []
            sys.exit(print_as_text([*options, *(["--", arguments.component] if arguments.component else [])]))
        running(arguments.stack).show_log(arguments.component, lines=arguments.lines, follow=arguments.follow)
        return
    if arguments.component or arguments.follow:
        raise StackError(
            f"--{PROJECT.subject} tells what all components know until now: leave out the component and --follow"
        )
    if arguments.format == "json":
        raise StackError(f"--{PROJECT.subject} prints only text: leave out --format")
    sys.argv[1:] = [*(["--stack", arguments.stack] if arguments.stack else []), "--", arguments.subject]
    runpy.run_module("quicksand.ops.story", run_name="__main__")  # loaded only here, because it is slow to import


def _env(arguments: argparse.Namespace) -> None:
    stack = running(arguments.stack)
    if arguments.component in EXTERNAL:
        values = external.variables(stack, EXTERNAL[arguments.component])
    else:
        values = stack.variables(arguments.component) if arguments.component else stack.addresses
    shell = "\n".join(f"export {name}={shlex.quote(value)}" for name, value in values.items())
    print(json.dumps(values, indent=2) if arguments.json else shell)


def _failover(arguments: argparse.Namespace) -> None:
    faults.perform(running(arguments.stack, _print), "failover", "postgres")


def _fault(arguments: argparse.Namespace) -> None:
    faults.perform(running(arguments.stack, _print), arguments.command, arguments.component)
    print(f"{arguments.component}: {arguments.command} done")


def _rotate(arguments: argparse.Namespace) -> None:
    kinds = arguments.kinds or [TOKENS]
    if unknown := [kind for kind in kinds if kind not in (*KINDS, ALL)]:
        raise StackError(f"no secrets are called {unknown[0]}: choose from {', '.join((*KINDS, ALL))}")
    if arguments.manager:
        stack = own.find(arguments.stack, arguments.manager, _print)
    else:
        stack = running(arguments.stack, _print)
    try:
        with lock.held(stack, "a rotation of secrets"):
            rotation.rotate(stack, KINDS if ALL in kinds else kinds)
    except KeyboardInterrupt:
        raise StackError("interrupted: old secrets may still be accepted, so repeat the command") from None
    if {TOKENS, ALL} & {*kinds}:
        end = "at the next rotation" if stack.runtime == "native" else "in an hour, or at once by another rotate tokens"
        print(f"tokens are signed with a new key; the previous key ends {end}")
    if {*kinds} != {TOKENS}:
        print("the old passwords are rejected")


def _secrets(arguments: argparse.Namespace) -> None:
    directory = home.expanded(arguments.directory)
    if arguments.production:
        production.check_can_switch(arguments.stack or remembered.name_or_default(), directory)
    made = production.make_secrets(directory)
    print(f"{made} secrets made in {directory}, readable only by you; existing files are kept")
    for shared in SHARED_SECRETS:
        setting = f"{shared.variable}={shlex.quote(str(directory.resolve() / shared.place))}"
        print(f"{shared.place} is optional, and production uses it only with {setting}")
    if arguments.production:
        print(f"{production.select(directory)} now sets ENVIRONMENT=production and SECRETS")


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
