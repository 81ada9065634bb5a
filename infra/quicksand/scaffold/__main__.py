"""`python -m quicksand.scaffold new|debug|remove|retire|export NAME`: one sentence where it cannot be."""

import sys
from pathlib import Path

from quicksand import home
from quicksand.cli.parser import Parser
from quicksand.errors import StackError
from quicksand.runtime import running
from quicksand.scaffold import commands
from quicksand.scaffold.answers import Answers
from quicksand.scaffold.debug import debug
from quicksand.scaffold.retire import retire


def main() -> None:
    arguments = _parser().parse_args()
    try:
        if arguments.command == "new":
            answers = Answers.parse(
                arguments.name, arguments.listens_to, arguments.emits, arguments.effect, arguments.names
            )
            commands.new(answers, dry_run=arguments.dry_run)
        elif arguments.command == "export":
            commands.export(arguments.name, home.expanded(arguments.destination).absolute(), arguments.chassis)
        elif arguments.command == "debug":
            debug(running(arguments.stack), arguments.name)
        elif arguments.command == "retire":
            retire(running(arguments.stack), arguments.name, volumes=arguments.volumes)
        else:
            commands.remove(arguments.name, dry_run=arguments.dry_run)
    except StackError as error:
        sys.exit(str(error))


def _parser() -> Parser:
    parser = Parser(prog="python -m quicksand.scaffold", description="Make, debug, remove, retire or export a service.")
    parsers = parser.add_subparsers(dest="command", required=True)
    new = parsers.add_parser("new", help="make a service from the template")
    debug = parsers.add_parser("debug", help="run a service here instead of in the stack, and again after each save")
    remove = parsers.add_parser("remove", help="take a service's code away")
    retire = parsers.add_parser("retire", help="remove what a service has left in the running stack")
    export = parsers.add_parser("export", help="write a service as a repository of its own")
    for each in (new, debug, remove, export, retire):
        each.add_argument("name")
    for each in (debug, retire):
        each.add_argument("--stack", help="the running stack (env STACK; or the last one that this clone has started)")
    retire.add_argument("--volumes", action="store_true", help="delete its database, too")
    export.add_argument("destination", type=Path, help="a directory that is not there yet")
    export.add_argument(
        "--chassis", metavar="GIT_URL", help="the repository that has the chassis (origin, or this one)"
    )
    for each in (new, remove):
        each.add_argument("--dry-run", action="store_true", help="show what would change, and change nothing")
    new.add_argument(
        "--listens-to",
        default="order.confirmed",
        metavar="EVENT,..",
        help="the first one creates a row, the others change it (order.confirmed)",
    )
    new.add_argument("--emits", metavar="EVENT", help="publishes it, as in shipment.dispatched (<name>.done)")
    new.add_argument("--effect", metavar="WHOM", help="whom it calls in the outside world, as in carrier")
    new.add_argument("--names", metavar="ONE,SEVERAL", help="what its rows are called (after the event that it emits)")
    return parser


if __name__ == "__main__":
    main()
