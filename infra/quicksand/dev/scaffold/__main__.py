"""The command line for managing services: `python -m quicksand.dev.scaffold new|debug|remove|retire|export NAME`."""

import sys
from argparse import Namespace
from pathlib import Path

from quicksand.base import home
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.dev.scaffold import commands
from quicksand.dev.scaffold.answers import Answers, listed
from quicksand.dev.scaffold.debug import debug
from quicksand.dev.scaffold.engines.plan import Plan
from quicksand.dev.scaffold.retire import retire
from quicksand.runtimes import running


def main() -> None:
    arguments = _parser().parse_args()
    try:
        if arguments.command == "new" and (arguments.source is not None or arguments.replace_copy):
            _with_engine(arguments)
        elif arguments.command == "new":
            given = (arguments.name, arguments.listens_to, arguments.emits, arguments.effect, arguments.names)
            commands.new(Answers.parse(*given, routes=not arguments.no_routes), dry_run=arguments.dry_run)
        elif arguments.command == "export":
            commands.export(arguments.name, home.expanded(arguments.destination).absolute(), arguments.chassis)
        elif arguments.command == "debug":
            debug(running(arguments.stack), arguments.name)
        elif arguments.command == "retire":
            retire(running(arguments.stack), arguments.name, volumes=arguments.volumes)
        else:
            commands.remove(listed(" ".join(arguments.name)), dry_run=arguments.dry_run, accept=arguments.accept)
    except StackError as error:
        sys.exit(str(error))


def _with_engine(arguments: Namespace) -> None:
    if arguments.emits or arguments.effect or arguments.names or arguments.no_routes:
        sys.exit("an engine has its own events and calls: leave out --emits, --effect, --names and --no-routes")
    given = (arguments.name, arguments.source or "", arguments.listens_to)
    if arguments.replace_copy:
        commands.replace_copy(Plan.of_copy(*given), dry_run=arguments.dry_run, discard_edits=arguments.discard_edits)
    else:
        commands.with_engine(Plan.parse(*given), dry_run=arguments.dry_run)


def _parser() -> Parser:
    parser = Parser(
        prog="python -m quicksand.dev.scaffold", description="Create, debug, remove, retire or export a service."
    )
    parsers = parser.add_subparsers(dest="command", required=True)
    new = parsers.add_parser("new", help="create a service from the template")
    debug = parsers.add_parser("debug", help="run a service here instead of in the stack, with auto-reload")
    remove = parsers.add_parser("remove", help="delete the code of services")
    retire = parsers.add_parser("retire", help="remove what a service has left in the running stack")
    export = parsers.add_parser("export", help="export a service as a standalone repository")
    for each in (new, debug, export, retire):
        each.add_argument("name")
    remove.add_argument("name", nargs="+", help="remove services that depend on each other together")
    remove.add_argument("--accept", action="append", default=[], metavar="EVENT", help="it may lose all subscribers")
    for each in (debug, retire):
        each.add_argument("--stack", help="stack name (default: $STACK, or the last one started)")
    retire.add_argument("--volumes", action="store_true", help="delete its database, too")
    export.add_argument("destination", type=Path, help="a new directory")
    export.add_argument(
        "--chassis", metavar="GIT_URL", help="the repository that has the chassis (origin, or this one)"
    )
    for each in (new, remove):
        each.add_argument("--dry-run", action="store_true", help="show what would change, and change nothing")
    new.add_argument(
        "--listens-to",
        metavar="EVENT,..",
        help="events to consume: the first creates a row, the others update it; without --emits, it only consumes",
    )
    new.add_argument("--from", dest="source", metavar="SERVICE", help="use the engine of this service of Quicksand's")
    new.add_argument("--replace-copy", action="store_true", help="with --from: move a copy of 1.5.0 to the engine")
    new.add_argument("--discard-edits", action="store_true", help="with --replace-copy: replace edited files, too")
    new.add_argument("--emits", metavar="EVENT", help="the event to publish, such as shipment.dispatched")
    new.add_argument("--no-routes", action="store_true", help="with --listens-to and --emits: no HTTP API")
    new.add_argument("--effect", metavar="WHOM", help="the external system to call, such as carrier")
    new.add_argument("--names", metavar="ONE,SEVERAL", help="singular and plural name of its rows (from --emits)")
    return parser


if __name__ == "__main__":
    main()
