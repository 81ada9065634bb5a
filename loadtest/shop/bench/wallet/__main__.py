"""`python -m shop.bench.wallet changes|session|plain`: consume debits in one of three styles, until killed."""

import sys

import uvloop

from chassis.data import Changes, Transaction
from chassis.messaging import Consumer, Consumers, emit
from chassis.service import Service, ServiceSettings
from shop.bench.wallet import plain
from shop.bench.wallet.models import CONTRACT, DebitRequested, Wallet, WalletDebited


async def debit_with_changes(event: DebitRequested, changes: Changes) -> None:
    wallet = await changes.locked_or_draft(Wallet, event.subject)
    changes.create(wallet.debit(event.cents))
    emit(changes, wallet, WalletDebited.of(wallet))


async def debit_with_session(event: DebitRequested, transaction: Transaction) -> None:
    wallet = await transaction.session.get_one(Wallet, event.subject, with_for_update=True)
    transaction.session.add(wallet.debit(event.cents))
    emit(transaction, wallet, WalletDebited.of(wallet))


def main(style: str) -> None:
    settings = ServiceSettings.load()
    if style == "plain":
        uvloop.run(plain.run(settings))
    else:
        consumer = Consumer(CONTRACT, Wallet, concurrency=4 if style == "concurrent" else 1)
        consumer.on(DebitRequested)(debit_with_changes if style == "changes" else debit_with_session)
        Service(settings, CONTRACT, Consumers(consumer)).run()


if __name__ == "__main__":
    main(sys.argv[1])
