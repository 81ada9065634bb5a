"""The operator's commands, which run with the service's settings: `python -m SERVICE COMMAND`."""

import argparse
import asyncio
import sys
from importlib import import_module

import asyncpg
from sqlalchemy.exc import SQLAlchemyError

from chassis.data import ConnectError, Database
from chassis.runtime import crash_points
from quicksand_payment.commands import name_owner, resolve, settle

COMMANDS = {"settle": settle, "resolve-refund": resolve, "name-card-owner": name_owner}
DATABASE_FAILED = (SQLAlchemyError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError, OSError)


def main(service: str) -> None:
    """Run the service or, with arguments, an operator's command such as `settle DAY`. Call it in `__main__.py`."""
    if not sys.argv[1:]:
        import_module(f"{service}.app").service.run()
        return
    parser = argparse.ArgumentParser(prog=f"python -m {service}")
    commands = parser.add_subparsers(dest="command", required=True)
    for name, module in COMMANDS.items():
        module.add_arguments(commands.add_parser(name, description=module.__doc__))
    try:
        asyncio.run(_run(service, parser.parse_args()))
    except (ConnectError, *DATABASE_FAILED) as error:
        reason = f"{getattr(error, 'orig', None) or error}".partition("\n")[0]
        # The outcome is unknown: a commit may have succeeded although its response was lost.
        raise SystemExit(f"the service's database has failed, so run it again: {reason}") from None
    except KeyboardInterrupt:
        raise SystemExit("interrupted: run it again") from None


async def _run(service: str, given: argparse.Namespace) -> None:
    settings = import_module(f"{service}.settings").Settings.load()
    crash_points.arm(settings.fault)
    database = Database(settings.database)
    try:
        if given.command == "settle":
            await settle.run(given, database, import_module(f"{service}.handlers").payments.gateway(settings))
        else:
            await COMMANDS[given.command].run(given, database)
    finally:
        await database.close()
