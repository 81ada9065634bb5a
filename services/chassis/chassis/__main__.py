"""`python -m chassis serve|migrate|check|parked|outbox|run-script|run-job ..`: one command line for every service."""

import gc

gc.disable()  # imports create little garbage, so pausing the collector saves a fifth of the startup's CPU time

import argparse
import importlib.util
import sys

from chassis import cli, durations
from chassis.schema.contracts import BreakingChangeError
from chassis.schema.drift import import_models
from chassis.schema.migrations import migrate
lazy from chassis import describing, one_off  # they import optional parts
lazy from chassis.check import command  # a service starts faster without it

BREAKING_CHANGE = 3  # the exit status by which the Helm chart tells that from any other failure of the migration job


def serve(service: str) -> None:
    """Run the service that `<service>/app.py` defines."""
    importlib.import_module(f"{service}.app").service.run()


def _migrate(arguments: argparse.Namespace) -> None:
    options = {name: getattr(arguments, name) for name in ("while_serving", "contracts_only", "wait_seconds")}
    try:
        migrate(arguments.service, code=describing.of_service(arguments.service), **options)
    except BreakingChangeError as error:
        print(error, file=sys.stderr)
        raise SystemExit(BREAKING_CHANGE) from None


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m chassis", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("serve", help="run a service").add_argument("service")
    migrating = commands.add_parser("migrate", help="check a service's contracts, and apply its migrations")
    migrating.add_argument("service")
    migrating.add_argument(
        "--while-serving",
        action="store_true",
        help="if a migration is incompatible with the running version, apply none and print the first",
    )
    migrating.add_argument(
        "--contracts-only",
        action="store_true",
        help="only check the contracts, and tell the running version of new fields",
    )
    migrating.add_argument(
        "--wait-seconds", type=durations.seconds, default=0, help="how long to wait for the database to exist"
    )
    checking = commands.add_parser("check", help="check a service's connections and privileges")
    checking.add_argument("service")
    checking.add_argument("--definitions", metavar="COMMAND", help="how the advice gets the broker's definitions")
    cli.add_commands(commands)
    cli.add_one_off_commands(commands)
    arguments = parser.parse_args()
    for name in (arguments.service, getattr(arguments, "to", None)):
        if name is not None and importlib.util.find_spec(name) is None:
            parser.error(f"no service named '{name}' is installed here")
    if arguments.command == "serve":
        serve(arguments.service)
        return
    gc.enable()
    if arguments.command == "migrate":
        _migrate(arguments)
    elif arguments.command == "check":
        import_models(arguments.service)
        raise SystemExit(command.run(arguments.service, arguments.definitions))
    elif arguments.command in ("run-script", "run-job"):
        one_off.run(arguments)
    else:
        cli.run(arguments)


if __name__ == "__main__":
    main()
