"""`python -m quicksand.backup take|restore`: base backups, and the databases as they were at an earlier time."""

import argparse
import sys
import time
from datetime import datetime
from functools import partial

from quicksand import runtime
from quicksand.backup import restore
from quicksand.backup.nodes import ask, parse_moment, shown, survey
from quicksand.cli.parser import Parser
from quicksand.runtime.choice import implementation
from quicksand.stack import Stack, StackError
from quicksand.stack.ports import free_base

MB = 1e6

_say = partial(print, flush=True)


def main() -> None:
    """Exit status 1, and one sentence, where it cannot be done."""
    arguments = _parser().parse_args()
    try:
        {"take": _take, "restore": _restore}[arguments.command](arguments)
    except StackError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        sys.exit("interrupted: the stack's databases are as they were")


def _parser() -> Parser:
    shared = Parser(add_help=False)
    shared.add_argument("--stack", help="its name (env STACK; or the last one that this clone has started)")
    machine = "a machine of your own swarm, such as ssh://root@10.0.0.1; once for each of them"
    shared.add_argument("--manager", action="append", default=[], help=machine)
    root = Parser(prog="python -m quicksand.backup", description=__doc__)
    commands = root.add_subparsers(dest="command", required=True, metavar="command")
    take = commands.add_parser("take", parents=[shared], description="Take a base backup, and list all of them.")
    what = take.add_mutually_exclusive_group()
    what.add_argument("--full", action="store_true", help="all of it, not what differs from the last full one")
    what.add_argument("--list", action="store_true", help="take none")
    back = commands.add_parser("restore", parents=[shared], description="The databases as they were at a time.")
    back.add_argument(
        "--to", required=True, metavar="TIME", help="'2026-12-22 19:30:05' (UTC, or add a zone), or latest"
    )
    where = back.add_mutually_exclusive_group()
    where.add_argument("--into", metavar="NAME", help="the new stack beside, of databases only (STACK-restored)")
    where.add_argument("--in-place", action="store_true", help="replace the stack's own; asks first")
    back.add_argument("--confirm", metavar="STACK", help="the stack's name, instead of that question")
    return root


def _stack(arguments: argparse.Namespace) -> Stack:
    if not arguments.manager:
        return runtime.running(arguments.stack)
    from quicksand.swarm import own  # noqa: PLC0415  needs Linux or macOS

    return own.find(arguments.stack, arguments.manager)


def _take(arguments: argparse.Namespace) -> None:
    stack = _stack(arguments)
    found = survey(stack)
    if not arguments.list:
        if not found.leader:
            raise StackError("no Postgres node leads, so no backup can be taken: see make status")
        began = time.monotonic()
        ask(stack, found.leader, "take-full" if arguments.full else "take")
        print(f"{found.leader} has taken a backup in {time.monotonic() - began:.1f} s")
        found = survey(stack)
    print(f"{'ENDED':<25}{'KIND':<6}{'TIMELINE':>8}{'DATABASES':>12}{'STORED':>12}")
    for one in found.backups:
        sizes = "".join(f"{int(one.row[size]) / MB:>9,.1f} MB" for size in ("database_bytes", "stored_bytes"))
        print(f"{shown(one.ended):<25}{one.row['kind']:<6}{one.timeline:>8}{sizes}")


def _restore(arguments: argparse.Namespace) -> None:
    moment, stack = parse_moment(arguments.to), _stack(arguments)
    when = f"at {shown(moment)}" if moment else "at the end of the archived log"
    if arguments.in_place:
        _confirm(stack, moment, arguments.confirm)
        began = time.monotonic()
        restore.in_place(stack, moment, _say)
        print(f"'{stack.name}' is as it was {when}, after {time.monotonic() - began:.0f} s")
        print("the provider and the mail server know what happened since: see quicksand reconcile")
        return
    name, began = arguments.into or f"{stack.name}-restored", time.monotonic()
    copy = implementation("native" if stack.runtime == "native" else "compose")(name, base_port=free_base())
    restore.beside(stack, copy, moment, _say)
    print(f"'{name}' has the databases as they were {when}, after {time.monotonic() - began:.0f} s")
    print(f"  look:    quicksand admin --stack {name} primary -d orders -c 'SELECT count(*) FROM orders'")  # noqa: S608  advice
    print(f"  delete:  quicksand down --stack {name} --volumes")


def _confirm(stack: Stack, moment: datetime | None, typed: str | None) -> None:
    """Raises `StackError` unless somebody names the stack."""
    lost = f"everything since {shown(moment)}" if moment else "everything that is not archived"
    if typed is None and sys.stdin.isatty():
        typed = input(f"This closes the shop, and its databases forget {lost}.\nType '{stack.name}' to go on: ")
    if (typed or "").strip() != stack.name:
        raise StackError(f"nothing was changed: to let the databases forget {lost}, add --confirm {stack.name}")


if __name__ == "__main__":
    main()
