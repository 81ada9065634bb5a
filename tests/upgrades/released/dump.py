"""`python -m released.dump DIRECTORY` writes what a stack of this version stores, with orders in every state.

The stack is made for it and removed again. `sidecar.sql` has a sidecar's schema.
"""

import argparse
import asyncio
import json
import sqlite3
from contextlib import closing
from pathlib import Path

import aio_pika

from quicksand.base.checkout import INFRA
from quicksand.runtimes.native import NativeStack, free_base
from quicksand.topology.files import is_marker
from released import sidecar
from released.asynchronous import leave_payments
from released.orders import DATABASES, SETTINGS, Customer, finish_orders, leave_orders, until

STORES = {"provider": "ledger", "mailsink": "mailbox"}
ALL_ERASED = "SELECT count(*) = count(completed_at) FROM chassis_erasures"
DROP_EMPTY_DAYS = """
    DO $$ DECLARE day regclass; used boolean; BEGIN
        FOR day IN SELECT oid FROM pg_class WHERE relispartition AND relkind = 'r' AND relname ~ '_[0-9]{8}$' LOOP
            EXECUTE format('SELECT EXISTS (SELECT FROM %s)', day) INTO used;
            IF NOT used THEN EXECUTE format('DROP TABLE %s', day); END IF;
        END LOOP;
    END $$
"""


async def waiting_messages(stack: NativeStack) -> list[dict[str, str]]:
    """What waits in the broker's queues, and stays there."""
    found = []
    for queue in json.loads((INFRA / "rabbitmq" / "definitions.json").read_text())["queues"]:
        if is_marker(queue["name"]):
            continue
        url = f"amqp://topology:{stack.secret('topology')}@{stack.places['rabbitmq']}/{queue['vhost']}"
        async with await aio_pika.connect(url) as connection:
            waiting = await (await connection.channel()).get_queue(queue["name"])
            if count := waiting.declaration_result.message_count or 0:
                async with waiting.iterator() as messages:
                    for _ in range(count):
                        body = (await anext(messages)).body.decode()
                        found.append({"vhost": queue["vhost"], "queue": queue["name"], "body": body})
    return found


def contents(file: Path) -> str:
    """An SQLite file as SQL, without the mails that alerts have sent."""
    with closing(sqlite3.connect(":memory:")) as copy, closing(sqlite3.connect(file)) as database:
        database.backup(copy)
        if file.stem == "mailbox":
            copy.execute("DELETE FROM sources WHERE n IN (SELECT n FROM mails WHERE sender LIKE 'alerts@%')")
            copy.execute("DELETE FROM mails WHERE sender LIKE 'alerts@%'")
        return "\n".join(copy.iterdump()) + "\n"


def write(directory: Path, stack: NativeStack, customer: Customer, messages: list[dict[str, str]]) -> None:
    directory.mkdir(parents=True, exist_ok=True)
    for name in DATABASES.values():
        stack.sql(DROP_EMPTY_DAYS, name)
        dump = stack.execute("pg_dump", "--restrict-key=quicksand", name)
        (directory / f"{name}.sql").write_text(dump)
    for component, store in STORES.items():
        (directory / f"{store}.sql").write_text(contents(stack.layout.data(component) / f"{store}.sqlite3"))
    (directory / "messages.json").write_text(json.dumps(messages, indent=1) + "\n")
    (directory / "requests.json").write_text(json.dumps(customer.placed, indent=1) + "\n")


def main() -> None:
    """Make the stack and its orders, write, and remove it."""
    parser = argparse.ArgumentParser(prog="python -m released.dump", description=__doc__)
    parser.add_argument("directory", type=Path)
    chosen = parser.parse_args()
    stack = NativeStack("released-make", base_port=free_base())
    stack.up(replicas=1, patroni=False, settings=SETTINGS)
    customer = Customer(stack)
    finish_orders(stack, customer)
    customer.ask("PUT", "/products/old", "admin", {"name": "Old", "price_cents": 100, "stocked": 1})
    customer.ask("POST", "/products/old/withdraw", "admin")
    customer.ask("POST", "/erasures", "admin", {"user": "refunded"}, key="complete")
    until(stack, "order", ALL_ERASED)
    leave_payments(stack, customer)
    leave_orders(stack, customer)
    messages = asyncio.run(waiting_messages(stack))
    stack.stop("rabbitmq")
    customer.place("unpublished")
    customer.ask("POST", "/erasures", "admin", {"user": "paid"}, key="pending")
    write(chosen.directory, stack, customer, messages)
    stack.down(volumes=True)
    (chosen.directory / "sidecar.sql").write_text(asyncio.run(sidecar.dump(DROP_EMPTY_DAYS)))


if __name__ == "__main__":
    main()
