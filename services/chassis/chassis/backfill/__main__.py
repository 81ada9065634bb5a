"""The command `python -m chassis.backfill SERVICE`, which `quicksand backfill` runs with the subscriber's settings."""

import argparse
import asyncio
import importlib
import json
import os
import signal
from collections.abc import Collection
from dataclasses import fields
from functools import partial

from sqlalchemy.exc import SQLAlchemyError

from chassis.backfill import routes
from chassis.backfill.access import VARIABLE
from chassis.backfill.job import Backfill
from chassis.backfill.options import ABOUT, BackfillError, Options, add_arguments
from chassis.data import Database, DatabaseSettings
from chassis.data.connect import ConnectError
from chassis.data.errors import DRIVER_ERRORS
from chassis.messaging.parked.parking import described
from chassis.messaging.partitions.ownership import LostPartitionError
from chassis.schema.migrations import check_migrated
from chassis.telemetry import configure

say = partial(print, flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m chassis.backfill", description=ABOUT)
    add_arguments(parser)
    arguments = parser.parse_args()
    try:
        job, databases = _create(arguments)
    except BackfillError as error:
        raise SystemExit(str(error)) from None
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell's background job starts with SIGINT ignored
    signal.signal(signal.SIGTERM, lambda *_: signal.raise_signal(signal.SIGINT))
    try:
        asyncio.run(_run(arguments, job, *databases))
    except LostPartitionError:
        raise SystemExit("another command has taken this backfill over, or has cancelled it") from None
    except BackfillError as error:
        message = str(error)
    except (ConnectError, SQLAlchemyError, *DRIVER_ERRORS) as error:
        message = f"a database cannot be used: {described(error).splitlines()[0]}"
    except KeyboardInterrupt:
        message = "interrupted"
    else:
        return
    if job.has_paused:
        message += f"\n{arguments.service} stays paused: repeat the command to resume, or give up with --cancel"
    raise SystemExit(message)


def _create(arguments: argparse.Namespace) -> tuple[Backfill, Collection[Database]]:
    """Return the job and its databases. The subscriber's database comes first."""
    service, options = arguments.service, Options(**{f.name: getattr(arguments, f.name) for f in fields(Options)})
    settings = importlib.import_module(f"{service}.settings").Settings.load()
    configure(service, "warning")
    consumer = importlib.import_module(f"{service}.handlers").consumer
    publisher_settings = dict(map(json.loads, os.environ.pop(VARIABLE, "").splitlines()))
    publishers = {name: Database(DatabaseSettings(**values)).upkeep for name, values in publisher_settings.items()}
    if arguments.pause or arguments.cancel:
        if options != Options():
            raise BackfillError("--pause and --cancel take no other option")
    elif not publishers:
        raise BackfillError(f"{VARIABLE} names no publisher: run quicksand backfill {service}")
    else:
        for name in sorted({*map(consumer.contract.owner, consumer.contract.consumes)} - publishers.keys()):
            say(f"history is missing: {name} has no outbox here, so its events are left out")
    writing = routes.writing(service) if options.rebuild and not options.force else []
    database = Database(settings.database)
    return Backfill(database, consumer, publishers, options, say, routes=writing), [database, *publishers.values()]


async def _run(arguments: argparse.Namespace, job: Backfill, *databases: Database) -> None:
    try:
        if arguments.pause:
            await job.pause()
        elif arguments.cancel:
            await job.cancel()
        else:
            await check_migrated(databases[0], arguments.service)
            if parked := await job.run():
                raise BackfillError(f"{parked} past events are parked: see quicksand parked list {arguments.service}")
    finally:
        for database in databases:
            await database.close()


if __name__ == "__main__":
    main()
