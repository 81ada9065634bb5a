"""A stack with many orders, which are copies of a real one, and what a tool costs on it."""
# ruff: noqa: S608  the statements are the tests' own

import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple, Self
from uuid import UUID, uuid5

import aiohttp

from notification.handlers import emails
from outside.recording import RecordingShop
from quicksand.clients.addresses import Addresses
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack
from quicksand.verify import checks
from quicksand_email.templates import Templates, compose
from tools.verify.world import simulator

MOST = 1_000_000
AT_A_TIME = 20_000
KEY = "the-key"
TEMPLATES = Templates(emails.catalog)
EVENTS = {"outbox": "subject", "inbox": "subject", "effects": "subject"}
TABLES = {  # by database: its tables, each with the column that has the order
    "orders": {"orders": "id", "idempotency": "command_id", **EVENTS},
    "payments": {"payments": "id", **EVENTS},
    "notifications": {"notifications": "order_id", **EVENTS},
}
OUTSIDE = (
    ("provider", "ledger.sqlite3", "ledger"),
    ("provider", "ledger.sqlite3", "requests"),
    ("mailsink", "mailbox.sqlite3", "mails"),
)
COLUMNS = """
    SELECT column_name, data_type FROM information_schema.columns
    WHERE table_schema = 'public' AND table_name = '{table}' AND is_identity = 'NO' AND is_generated = 'NEVER'
"""
# A process inherits the peak that `getrusage` reports, so it reads its own.
MODULES = {"verify": "quicksand.verify", "reconcile": "order_ops.reconcile"}
MEASURED = """
import atexit, re, runpy, sys, time
{prepare}
peak = lambda: re.search(r"VmHWM:\\s*(\\d+)", open("/proc/self/status").read())[1]
atexit.register(lambda: print(peak(), time.process_time(), file=sys.stderr))
runpy.run_module("{module}", run_name="__main__")
"""


class Cost(NamedTuple):
    megabytes: float
    cpu_seconds: float
    said: str


@dataclass
class Copies:
    """The ids of a copy end with its number, and are the original's otherwise."""

    stack: NativeStack
    told: Path
    order: UUID
    count: int = 1
    past: int = 0

    @classmethod
    async def of_one_order(cls, stack: NativeStack, told: Path) -> Self:
        """On a stack that has no other."""
        async with aiohttp.ClientSession() as session:
            shop = RecordingShop(session, stack.url("edge"), Tokens.load(stack.name))
            shop.told = told
            answer = await shop.place("customer", {await shop.stock_up(MOST): 1}, key=KEY)
            order = UUID(answer.json()["id"])
            await shop.ended("customer", order)
        assert (await checks.run(Addresses.load(stack.name))).ok  # it waits for the email
        return cls(stack, told, order)

    def grow(self, count: int) -> None:
        """To so many orders: in the databases, at the provider and the mail server, and in the record."""
        about = [line for line in self.told.read_text().splitlines(keepends=True) if str(self.order) in line]
        lines = [about[0], about[-1]]  # placed, and seen at its end
        while self.count < count:
            numbers = range(self.count, min(count, self.count + AT_A_TIME))
            for database, tables in TABLES.items():
                inserts = "".join(self._insert(database, *table, numbers) for table in tables.items())
                self.stack.sql(f'CREATE EXTENSION IF NOT EXISTS "uuid-ossp"; {inserts}', database)
            sold = f"available = available - {len(numbers)}, sold = {numbers.stop}"
            self.stack.sql(f"UPDATE stock SET {sold} WHERE stocked = {MOST}", "orders")
            self._copy_outside(numbers)
            with self.told.open("a") as file:
                file.writelines(self._copied(line, number) for number in numbers for line in lines)
            self.count = numbers.stop

    def grow_past(self, count: int) -> None:
        """Add so many orders that are hours old. They only take up room: their rows do not agree in every detail."""
        while self.past < count:
            numbers = range(self.past, min(count, self.past + AT_A_TIME))
            for database, tables in TABLES.items():
                inserts = "".join(self._insert(database, *table, numbers, past=True) for table in tables.items())
                self.stack.sql(f"SET synchronous_commit = off; {inserts}", database)
            sold = f"stocked = stocked + {len(numbers)}, sold = sold + {len(numbers)}"
            self.stack.sql(f"UPDATE stock SET {sold} WHERE stocked >= {MOST}", "orders")
            self._copy_past_outside(numbers)
            self.past = numbers.stop

    def _copy_past_outside(self, numbers: range) -> None:
        """Their negative numbers come before those of all other rows."""
        key = f"printf('{_earlier(self.order)}%04x-7000-8000-%012x', i >> 4, i)"
        at = "strftime('%Y-%m-%dT%H:%M:%f+00:00', 'now', '-3 hours')"
        special = {"n": "-1 - i", "key": key, "message_id": f"{key} || '@quicksand.example'", "at": at}
        special["received_at"] = at
        for name, file, table in (*OUTSIDE, ("provider", "ledger.sqlite3", "charges")):
            with simulator(self.stack, name, file) as db:
                values = ", ".join(special.get(row[1], row[1]) for row in db.execute(f"PRAGMA table_info({table})"))
                db.execute(f"""
                    WITH RECURSIVE numbers (i) AS (
                        SELECT {numbers[0]} UNION ALL SELECT i + 1 FROM numbers WHERE i < {numbers[-1]})
                    INSERT INTO {table} SELECT {values} FROM (SELECT * FROM {table} LIMIT 1), numbers
                """)

    def cost(self, tool: str, *options: str, prepare: str = "") -> Cost:
        """Run it, after the statements in `prepare`. It must succeed."""
        command = [
            sys.executable,
            "-c",
            MEASURED.format(module=MODULES[tool], prepare=prepare),
            "--stack",
            self.stack.name,
        ]
        done = subprocess.run([*command, *options], capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        kilobytes, seconds = done.stderr.splitlines()[-1].split()
        cost = Cost(int(kilobytes) * 1024 / 1e6, float(seconds), done.stdout + done.stderr)
        print(f"{tool}, {self.count:,} orders: {cost.megabytes:.0f} MB, {cost.cpu_seconds:.1f} s of CPU", flush=True)
        return cost

    def _copied(self, text: str, number: int) -> str:
        return text.replace(str(self.order), f"{str(self.order)[:-8]}{number:08x}").replace(KEY, f"{KEY}-{number}")

    def _insert(self, database: str, table: str, subject: str, numbers: range, *, past: bool = False) -> str:
        def numbered(id_: str) -> str:
            if past:
                middle = f"lpad(to_hex(n >> 4), 4, '0') || substr(CAST({id_} AS text), 14, 15)"
                return f"CAST('{_earlier(self.order)}' || {middle} || lpad(to_hex(n), 8, '0') AS uuid)"
            return f"CAST(left(CAST({id_} AS text), 28) || lpad(to_hex(n), 8, '0') AS uuid)"

        order = numbered(f"'{self.order}'")
        mail = f"uuid_generate_v5({order}, 'order_confirmed')"
        special = {
            ("orders", "idempotency", "key"): "key || '-' || n",
            ("orders", "idempotency", "body"): (
                f"convert_to(replace(convert_from(body, 'UTF8'), '{self.order}', CAST({order} AS text)), 'UTF8')"
            ),
            ("notifications", "notifications", "id"): mail,
            ("notifications", "effects", "aggregate_id"): mail,
        }
        if past:
            special = {("orders", "idempotency", "key"): "'past-' || lpad(CAST(n AS text), 8, '0')"}
            special["orders", "idempotency", "created_at"] = "created_at - interval '3 hours'"
            began = int(_earlier(self.order)[:8], 16) << 16
            special[database, "outbox", "created_at"] = f"to_timestamp(({began} + (n >> 4)) / 1000.0)"
        columns = dict(line.split("|") for line in self.stack.sql(COLUMNS.format(table=table), database).splitlines())
        values = (
            special.get((database, table, name), numbered(name) if type_ == "uuid" else name)
            for name, type_ in columns.items()
        )
        return f"""
            INSERT INTO {table} ({", ".join(columns)}) SELECT {", ".join(values)}
            FROM {table}, generate_series({numbers[0]}, {numbers[-1]}) AS n WHERE {subject} = '{self.order}'
            ORDER BY n{", sequence" if table == "inbox" else ""};
        """

    def _copy_outside(self, numbers: range) -> None:
        for name, file, table in OUTSIDE:
            with simulator(self.stack, name, file) as db:
                ours = f"subject LIKE '%{self.order}%'" if table == "mails" else "true"  # alerts are mailed, too
                cursor = db.execute(f"SELECT * FROM {table} WHERE {ours} ORDER BY n LIMIT 1")
                _, *row = cursor.fetchone()
                db.execute("BEGIN")
                copies = (self._row(row, number, mail=table == "mails") for number in numbers)
                db.executemany(f"INSERT INTO {table} VALUES (NULL{', ?' * len(row)})", copies)
                if table == "mails":
                    added = db.execute("SELECT n, subject FROM mails WHERE n NOT IN (SELECT n FROM sources)").fetchall()
                    db.executemany("INSERT INTO sources VALUES (?, ?)", ((n, _source(subject)) for n, subject in added))
                db.execute("COMMIT")

    def _row(self, row: list[object], number: int, *, mail: bool) -> list[object]:
        copy = [self._copied(value, number) if isinstance(value, str) else value for value in row]
        if mail:
            copy[0] = f"{uuid5(UUID(self._copied(str(self.order), number)), 'order_confirmed')}@quicksand.example"
        return copy


def _earlier(id_: UUID) -> str:
    """The first group of a UUIDv7 that is three hours older."""
    return f"{((id_.int >> 80) - 3 * 3_600_000) >> 16:08x}-"


def _source(subject: str) -> bytes:
    """The confirmation that has this subject."""
    order = UUID(subject.split()[2])
    facts = {"order_id": order, "amount_cents": 1250, "currency": "EUR", "templates": TEMPLATES}
    return compose(uuid5(order, "order_confirmed"), template="order_confirmed", email="a@mail.example", **facts).message
