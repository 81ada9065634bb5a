"""`quicksand backup` and `quicksand restore`: base backups and point-in-time recovery."""

import argparse
import os
import sys
import time
from dataclasses import replace
from datetime import datetime

from quicksand import runtimes
from quicksand.base.parser import Parser
from quicksand.base.ports import free_base
from quicksand.base.services import HOSTED
from quicksand.ops.backup import carried, restore
from quicksand.ops.backup.catalog import Survey, survey
from quicksand.ops.backup.nodes import run_on_node
from quicksand.ops.backup.times import format_time, parse_moment
from quicksand.runtimes.select import implementation
from quicksand.stack import Stack, StackError, lock
lazy from quicksand.runtimes.swarm import own  # needs Linux or macOS

MB = 1e6


def main() -> None:
    """Run the command. Exits 1 with a one-line message if it fails."""
    arguments = _parser().parse_args()
    try:
        {"take": _take, "restore": _restore}[arguments.command](arguments)
    except StackError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        sys.exit("interrupted")


def _print_line(line: str) -> None:
    """Print a line. A closed terminal or pipe is ignored, so that losing the output cannot abort a restore."""
    try:
        print(line, flush=True)
    except OSError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def _parser() -> Parser:
    shared = Parser(add_help=False)
    shared.add_argument("--stack", help="stack name (default: $STACK, or the last one started)")
    machine = "a node of your Swarm cluster, such as ssh://root@10.0.0.1; repeat for each node"
    shared.add_argument("--manager", action="append", default=[], help=machine)
    root = Parser(prog="python -m quicksand.ops.backup", description=__doc__)
    commands = root.add_subparsers(dest="command", required=True, metavar="command")
    take = commands.add_parser("take", parents=[shared], description="Take a base backup, and list all of them.")
    take.add_argument("action", nargs="?", choices=["list"], help="only list each cluster's recovery window")
    take.add_argument("--full", action="store_true", help="a full backup, not a differential one")
    back = commands.add_parser("restore", parents=[shared], description="Point-in-time recovery of the databases.")
    back.add_argument(
        "--to", required=True, metavar="TIME", help="'2026-12-22 19:30:05' (UTC, or add a zone), or latest"
    )
    back.add_argument("--cluster", type=int, metavar="ID", help="the cluster, if quicksand backup list shows several")
    where = back.add_mutually_exclusive_group()
    where.add_argument("--into", metavar="NAME", help="restore into a new database-only stack (STACK-restored)")
    where.add_argument("--in-place", action="store_true", help="replace the stack's databases; asks for confirmation")
    back.add_argument("--migrate", action="store_true", help="with --in-place: migrate the restored databases")
    back.add_argument("--confirm", metavar="STACK", help="confirm with the stack's name, without a prompt")
    return root


def _stack(arguments: argparse.Namespace) -> Stack:
    if not arguments.manager:
        return runtimes.running(arguments.stack)
    return own.find(arguments.stack, arguments.manager)


def _take(arguments: argparse.Namespace) -> None:
    only_list = arguments.action == "list"
    if only_list and arguments.full:
        raise StackError("list takes no backup: leave out either list or --full")
    stack = _stack(arguments)
    found = survey(stack)
    if not only_list:
        if not found.leader:
            raise StackError("no Postgres node is the primary, so no backup can be taken: see quicksand status")
        began = time.monotonic()
        run_on_node(stack, found.leader, "take-full" if arguments.full else "take")
        print(f"{found.leader} has taken a backup in {time.monotonic() - began:.1f} s")
        found = survey(stack)
    _list(found)
    if not only_list and found.backups[-1].is_damaged:
        raise StackError(f"{found.leader} has pages with invalid checksums: see docs/runbooks/BackupBehind.md")
    if only_list and (unreadable := [str(cluster.id) for cluster in found.clusters if cluster.error]):
        raise StackError(f"the backups of cluster {', '.join(unreadable)} cannot be read: see above")


def _list(found: Survey) -> None:
    print(f"repository: {found.repository}")
    for failure in found.failures:
        print(f"warning: backups that only this node has are left out: {failure}", file=sys.stderr)
    for cluster in found.clusters:
        state = "running" if cluster.id == found.running else "not running"
        if not found.opens(cluster):
            state += f", needs PostgreSQL {cluster.version}"
        print(f"\ncluster {cluster.id}, created {format_time(cluster.created)}, {state}\n{cluster.restorable}")
        if cluster.backups:
            print(f"{'ENDED':<25}{'KIND':<6}{'TIMELINE':>8}{'DATABASES':>12}{'STORED':>12}")
        for one in cluster.backups:
            sizes = "".join(f"{int(one.row[size]) / MB:>9,.1f} MB" for size in ("database_bytes", "stored_bytes"))
            damage = "  DAMAGED" * one.is_damaged
            print(f"{format_time(one.ended):<25}{one.row['kind']:<6}{one.timeline:>8}{sizes}{damage}")


def _restore(arguments: argparse.Namespace) -> None:
    moment, stack = parse_moment(arguments.to), _stack(arguments)
    target = restore.Target(moment, arguments.cluster)
    when = f"at {format_time(moment)}" if moment else "at the end of the archived WAL"
    if arguments.migrate and not arguments.in_place:
        raise StackError("--migrate needs --in-place: a copy has no services")
    if arguments.in_place:
        if moment and not arguments.migrate and (later := restore.migrated_since(stack, moment)):
            _print_line(
                f"warning: a migration of {', '.join(later)} came after that time, and the services do not start"
                " without it: add --migrate, or deploy the earlier version after the restore"
            )
        target = replace(target, may_lose=carried.unreadable(stack, _print_line))
        _confirm(stack, moment, arguments.confirm)
        began = time.monotonic()
        with lock.held(stack, "a restore"):
            restore.in_place(stack, target, _print_line, migrate=arguments.migrate)
        _print_line(f"'{stack.name}' is as it was {when}, after {time.monotonic() - began:.0f} s")
        advice = "compare their records with yours, with quicksand reconcile if the project has that command"
        _print_line(f"third parties know what happened since: {advice}")
        return
    name, began = arguments.into or f"{stack.name}-restored", time.monotonic()
    copy = implementation("native" if stack.runtime == "native" else "compose")(name, base_port=free_base())
    with lock.held(stack):  # only shared, because this stack keeps serving, and may need an operator
        restore.beside(stack, copy, target, _print_line)
    _print_line(f"'{name}' has the databases as they were {when}, after {time.monotonic() - began:.0f} s")
    database = next((one.database for one in HOSTED.values()), "postgres")
    command = "quicksand" if copy.runtime == stack.runtime else f"RUNTIME={copy.runtime} quicksand"
    _print_line(f"  look:    {command} admin --stack {name} primary -d {database} -c '\\dt'")
    _print_line(f"  delete:  {command} down --stack {name} --volumes")


def _confirm(stack: Stack, moment: datetime | None, typed: str | None) -> None:
    """Raise `StackError` unless the user confirms with the stack's name, at a prompt or with `--confirm`."""
    lost = f"everything since {format_time(moment)}" if moment else "everything that is not archived"
    if typed is None and sys.stdin.isatty():
        typed = input(f"This stops the services, and the databases forget {lost}.\nType '{stack.name}' to go on: ")
    if (typed or "").strip() != stack.name:
        raise StackError(f"nothing was changed: to let the databases forget {lost}, add --confirm {stack.name}")


if __name__ == "__main__":
    main()
