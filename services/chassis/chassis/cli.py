"""Commands for operators, on parked (dead-lettered) events and on the events in a service's outbox."""

import argparse
import asyncio
import importlib
import sys
from collections.abc import Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from chassis.backfill.options import parse_time
from chassis.data import Database
from chassis.data.connect import ConnectError
from chassis.data.wakeups import wake_instances
from chassis.messaging import Contract
from chassis.messaging.broker import Publisher
from chassis.messaging.link import BROKER_ERRORS
from chassis.messaging.parked import replaying
from chassis.messaging.publishing import dropping, republishing
from chassis.messaging.publishing.barrier import StandbyTimeoutError
from chassis.messaging.publishing.outbox import Declared
from chassis.service import ServiceSettings
from chassis.telemetry import tracing

PENDING = text("""
    SELECT outbox.subject, min(outbox.created_at) AS since, count(*) AS events,
           (array_agg(type || ' ' || id ORDER BY seq))[1] AS first,
           max(attempts) AS attempts, max(reason) AS reason, max(next_attempt_at) AS next_attempt_at
    FROM outbox LEFT JOIN outbox_blocked USING (subject) WHERE published_at IS NULL
    GROUP BY outbox.subject ORDER BY since
""")


def add_commands(commands: Any) -> None:
    """Add the commands `parked list|show|replay|drop` and `outbox list|drop|republish`."""
    parking = commands.add_parser("parked", help="events and effects that are parked for manual handling")
    parking.add_argument("action", choices=("list", "show", "replay", "drop"))
    parking.add_argument("service")
    parking.add_argument(
        "id", nargs="?", type=UUID, help="id of a parked event or effect, or of its subject; default: all"
    )
    outbox = commands.add_parser("outbox", help="events that are not published, or are to be published again")
    outbox.add_argument("action", choices=("list", "drop", "republish"))
    outbox.add_argument("service")
    outbox.add_argument(
        "id", nargs="?", type=UUID, help="drop: id of an event that the broker has rejected, or of its subject"
    )
    outbox.add_argument("--type", help="drop: all rejected events of this type")
    outbox.add_argument("--to", help="the subscriber that receives them again")
    outbox.add_argument("--since", type=parse_time, help="the first event's time, as 2026-01-31T12:00:00Z")
    for parser in (parking, outbox):
        parser.add_argument("--dry-run", action="store_true", help="show what would be done, without doing it")


def add_one_off_commands(commands: Any) -> None:
    """Add the commands `run-script` and `run-job`, which `chassis.one_off` runs."""
    script = commands.add_parser("run-script", help="run a Python file with a service's database")
    script.add_argument("service")
    script.add_argument("file", help="it defines `async def main(database)`")
    script.add_argument(
        "words", metavar="argument", nargs=argparse.REMAINDER, help="for the script, including all later options"
    )
    script.add_argument("--input", metavar="FILE", help="the script's standard input")
    job = commands.add_parser("run-job", help="run a scheduled job now")
    job.add_argument("service")
    job.add_argument("name", nargs="?", help="default: list the jobs")
    which = job.add_mutually_exclusive_group()
    which.add_argument("--due", type=parse_time, help="the time that the job gets, as 2026-01-31T12:00:00Z (now)")
    which.add_argument("--lost", choices=("skip", "run"), help="decide on the runs that wait after a restore")
    for parser in (script, job):
        parser.add_argument("--attached", action="store_true", help=argparse.SUPPRESS)


def run(arguments: argparse.Namespace) -> None:
    """Run the command. Raises `SystemExit` with a one-line message."""
    if arguments.command == "outbox":
        named = (arguments.id is not None) + (arguments.type is not None)
        if arguments.action == "drop" and named != 1:
            raise SystemExit("outbox drop: name either the id of a rejected event or of its subject, or a --type")
        if arguments.action != "drop" and named:
            raise SystemExit(f"outbox {arguments.action}: leave out the id and --type, which only drop takes")
    elif arguments.action in ("show", "drop") and arguments.id is None:
        raise SystemExit(f"parked {arguments.action}: name the id of a parked event or of its subject")
    if arguments.action == "republish" and (arguments.to is None or arguments.since is None):
        raise SystemExit("outbox republish: --to and --since are required")
    settings = importlib.import_module(f"{arguments.service}.settings").Settings.load()
    try:
        asyncio.run(_run(arguments, settings))
    except (ConnectError, StandbyTimeoutError) as error:
        raise SystemExit(f"the database of {arguments.service} cannot be used: {error}") from None
    except KeyboardInterrupt:
        raise SystemExit("interrupted: repeat the command for the rest") from None


async def _run(arguments: argparse.Namespace, settings: ServiceSettings) -> None:
    database = Database(settings.database)
    tracing.start(arguments.service, settings.otlp_endpoint)
    try:
        if arguments.command == "parked":
            await _parked(arguments, database)
        elif arguments.action == "list":
            await _pending(database)
        elif arguments.action == "drop":
            await _drop(arguments, database)
        else:
            await _republish(arguments, settings, database)
    finally:
        if arguments.action in ("replay", "drop") and not arguments.dry_run:  # also after a failure of some subjects
            await wake_instances(database.upkeep.fetch)
        await database.close()
        await tracing.stop()


async def _parked(arguments: argparse.Namespace, database: Database) -> None:
    async with database.query("primary") as query:
        rows = await (replaying.to_replay if arguments.action == "replay" else replaying.find)(query, arguments.id)
    if arguments.action == "list" or arguments.dry_run:
        for row in rows:
            reason = row.reason.partition("\n")[0]  # only the first line; `parked show` prints the whole reason
            print(f"{row.parked_at:%Y-%m-%dT%H:%M:%SZ} {row.id} of {row.subject} {row.source} {row.type}: {reason}")
        print(f"{len(rows)} parked" + (f"; {arguments.action} would apply to all" if arguments.dry_run else ""))
    elif arguments.action == "show":
        for row in rows:
            print(f"{row.id} {row.source} {row.type} {row.reason}\n{row.body.decode(errors='replace')}")
    elif arguments.action == "drop":
        print(f"{len(await replaying.drop(database, arguments.id))} dropped")
    else:
        consumer = importlib.import_module(f"{arguments.service}.handlers").consumer
        database.shared[Declared] = Declared(consumer.contract)
        try:
            print(f"{len(await replaying.replay(database, consumer, arguments.id))} replayed")
        except replaying.ReplayError as error:
            raise SystemExit(str(error)) from None


async def _pending(database: Database) -> None:
    async with database.query("primary") as query:
        rows = (await query.execute(PENDING)).all()
    for row in rows:
        rejected = (
            f"; rejected {row.attempts} times ({row.reason}), next attempt {row.next_attempt_at}"
            if row.attempts
            else ""
        )
        print(f"subject {row.subject}: {row.events} since {row.since}, first {row.first}{rejected}")
    print(f"{len(rows)} subjects have unpublished events")


async def _drop(arguments: argparse.Namespace, database: Database) -> None:
    rows = await dropping.drop(database, id_=arguments.id, type_=arguments.type, dry_run=arguments.dry_run)
    if not rows:
        raise SystemExit(
            f"outbox drop: no event that the broker has rejected matches {arguments.id or arguments.type}:"
            f" see quicksand outbox list {arguments.service}"
        )
    for row in rows:
        print(f"{row.type} {row.id} of {row.subject}: {row.reason}")
    print(f"{len(rows)} {'would be dropped' if arguments.dry_run else 'dropped'}")


async def _republish(arguments: argparse.Namespace, settings: ServiceSettings, database: Database) -> None:
    ours: Contract = importlib.import_module(f"{arguments.service}.events").CONTRACT
    theirs: Contract = importlib.import_module(f"{arguments.to}.events").CONTRACT
    rows: Sequence[Row[Any]] = await republishing.published_since(database, ours, theirs, arguments.since)
    if not arguments.dry_run:
        publisher = Publisher(settings.broker, ours.vhost)
        await publisher.open()
        try:
            await republishing.republish(rows, publisher, ours.service, theirs)
        except BROKER_ERRORS as error:
            raise SystemExit(
                f"not all events were republished ({error}): repeat the command, duplicates are ignored"
            ) from None
        finally:
            await publisher.close()
    done = "would be republished" if arguments.dry_run else "republished"
    print(f"{len(rows)} events {done} to {theirs.service}", flush=True)
    print(
        f"{theirs.service} ignores those that it has handled before, and may get the others after later events of their"
        f" subjects. For a new subscriber or an emptied read model, use quicksand backfill {theirs.service}",
        file=sys.stderr,
    )
