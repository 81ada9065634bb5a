"""`quicksand bench handlers`: the throughput of one event handler with a backlog, on a running native stack.

Four styles of consumer (`shop.bench.wallet`) do the same work in turn, each with a new database and new queues.
The chassis uses SERIALIZABLE, unless the shell has `QS_DATABASE_SERIALIZABLE=false`.
"""

import asyncio
import time
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from random import Random
from uuid import UUID

import aio_pika
import asyncpg
import uvloop

from chassis.data import DatabaseSettings
from chassis.data.ids import uuid7
from chassis.messaging import BrokerSettings
from chassis.messaging.broker import EXCHANGE
from chassis.messaging.events import Envelope
from chassis.schema.tables import PARTITIONS
from quicksand import runtimes
from quicksand.base.errors import StackError
from quicksand.clients.command import Parser, sentences
from quicksand.runtimes.native import NativeStack
from shop.bench.report import median_and_range
from shop.bench.wallet import plain, workspace
from shop.bench.wallet.models import CONTRACT, DebitRequested

STYLES = {
    "changes": "chassis, Changes only",
    "session": "chassis, SQLAlchemy session",
    "concurrent": "chassis, session, 4 at a time",
    "plain": "plain consumer",
}
WALLETS = [UUID(int=number) for number in range(1, 1001)]
BALANCE_CENTS = 1_000_000
# Measuring a rate takes several batches of events. The maximum exists because the backlog is built in memory.
MIN_EVENTS, MAX_EVENTS = 300, 100_000
STALLED_SECONDS = 60
POLL_SECONDS = 0.25

FILL = "INSERT INTO bench_wallets (id, partition, version, balance_cents) VALUES ($1, $2, 0, $3)"
# Events per second. The last transaction's events are not counted, because `handled_at` is the start of a transaction:
# they are handled after the measured interval.
RATE = """
    SELECT count(*) FILTER (WHERE handled_at < (SELECT max(handled_at) FROM inbox))
           / extract(epoch FROM max(handled_at) - min(handled_at)) FROM inbox
"""
PUBLISHED = "SELECT count(*) FROM outbox WHERE published_at IS NOT NULL"
RESULTS = {
    "balances": "SELECT id, balance_cents FROM bench_wallets ORDER BY id",
    "child rows": "SELECT wallet_id, balance_cents FROM bench_debits ORDER BY wallet_id, balance_cents DESC",
    "events": "SELECT subject, CAST(data -> 'balance_cents' AS int) FROM outbox ORDER BY subject, sequence",
}


def backlog(events: int) -> list[Envelope]:
    """Build debit events for random wallets. Every call gives the same wallets and amounts."""
    random = Random(0)  # noqa: S311  no secret
    return [
        Envelope(
            id=uuid7(),
            source=CONTRACT.service,
            type=DebitRequested.type,
            subject=wallet,
            time=datetime.now(UTC),
            data={"cents": random.randint(1, 100)},
            correlationid=uuid7(),
            partition=wallet.int % PARTITIONS,
            sequence=sequence,
        )
        for sequence, wallet in enumerate(random.choices(WALLETS, k=events))
    ]


def expected(events: Sequence[Envelope]) -> dict[str, list[tuple[UUID, int]]]:
    """Return the rows that the `RESULTS` queries must give if each event is applied once, in order."""
    balances, steps = dict.fromkeys(WALLETS, BALANCE_CENTS), []
    for event in sorted(events, key=lambda each: each.subject):
        balances[event.subject] -= event.data["cents"]
        steps.append((event.subject, balances[event.subject]))
    return {"balances": [*balances.items()], "child rows": steps, "events": steps}


def measure(stack: NativeStack, style: str, events: int) -> float:
    """Return a style's events per second, excluding startup. Raises `StackError` on a stall or a wrong result."""
    with workspace.prepared(stack) as (database, broker):
        return uvloop.run(_drain(stack, style, backlog(events), database, broker))


async def _drain(
    stack: NativeStack, style: str, events: Sequence[Envelope], database: DatabaseSettings, broker: BrokerSettings
) -> float:
    [(host, port)] = database.nodes
    async with asyncpg.create_pool(host=host, port=port, user=database.user, database=database.name, min_size=1) as sql:
        await sql.executemany(FILL, [(wallet, wallet.int % PARTITIONS, BALANCE_CENTS) for wallet in WALLETS])
        await _publish(events, broker)
        with workspace.consuming(stack, style, database, broker) as process:
            reached_at: dict[int, float] = {}
            while (handled := await sql.fetchval(PUBLISHED)) < len(events):
                idle_seconds = time.monotonic() - reached_at.setdefault(handled, time.monotonic())
                if process.poll() is not None or idle_seconds > STALLED_SECONDS:
                    raise StackError(
                        f"{STYLES[style]}: it has exited or stalled; see {stack.layout.log(workspace.LOG)}"
                    )
                await asyncio.sleep(POLL_SECONDS)
        for name, rows in expected(events).items():
            if [tuple(row) for row in await sql.fetch(RESULTS[name])] != rows:
                raise StackError(f"{STYLES[style]}: the {name} are wrong; see {stack.layout.log(workspace.LOG)}")
        return float(await sql.fetchval(RATE))


async def _publish(events: Sequence[Envelope], broker: BrokerSettings) -> None:
    """Publish one message per event, unbatched, as in a backlog that has built up slowly."""
    async with await plain.connect(broker) as connection:
        exchange = await (await connection.channel()).get_exchange(EXCHANGE, ensure=False)
        async with asyncio.TaskGroup() as confirms:
            for event in events:
                message = aio_pika.Message(event.model_dump_json().encode(), user_id=broker.user)
                confirms.create_task(exchange.publish(message, event.routing_key))


def table(rounds: Sequence[Mapping[str, float]]) -> Iterator[str]:
    """Yield the table's lines: each style's rate, and its ratio to the plain consumer in the same round."""
    yield f"{f'median (range) of {len(rounds)} rounds':30}{'events/s':>22}{'relative to plain':>24}"
    for style, name in STYLES.items():
        rate = median_and_range((each[style] for each in rounds), 0)
        yield f"{name:30}{rate:>22}{median_and_range((each[style] / each['plain'] for each in rounds), 2):>24}"


def main() -> None:
    parser = Parser(prog="quicksand bench handlers", description="Throughput of one event handler behind a backlog.")
    parser.add_argument("--events", type=int, default=3000, help="size of the backlog (3000)")
    parser.add_argument("--rounds", type=int, default=3, help="rounds, for median and range (3)")
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    arguments = parser.parse_args()
    if not MIN_EVENTS <= arguments.events <= MAX_EVENTS or arguments.rounds < 1:
        parser.error(f"give --events from {MIN_EVENTS} to {MAX_EVENTS}, and --rounds of at least 1")
    with sentences():
        stack = runtimes.running(arguments.stack)
        if not isinstance(stack, NativeStack):
            raise StackError("this benchmark needs the native runtime: quicksand up --runtime native")
        styles, rounds = [*STYLES], []
        for _ in range(arguments.rounds):
            rounds.append({style: measure(stack, style, arguments.events) for style in styles})
            styles.reverse()  # so that a drift of the host's speed favours no style
        print(*table(rounds), "All balances, child rows and emitted events are correct.", sep="\n")


if __name__ == "__main__":
    main()
