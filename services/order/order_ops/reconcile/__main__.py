"""`quicksand reconcile`: after a restore, list the orders on which external systems and the databases disagree.

With --apply, charges without a confirmed order are refunded, and lost cancellations are repeated. Both are idempotent,
and safe under load. A request that is shed or rate-limited is retried for up to 30 seconds.

Exit status 1 while repairs are outstanding, 2 if the stack cannot be queried.
"""

from collections.abc import Sequence
from functools import cached_property
from pathlib import Path

from chassis import durations
from order_ops.reconcile import witnesses
from order_ops.reconcile.cases import OrderCase
from order_ops.reconcile.search import search
from quicksand.base.errors import StackError
from quicksand.clients.client import Client
from quicksand.clients.command import Parser
from quicksand.clients.primary import primary
from quicksand.clients.tokens import Tokens
from quicksand.verify.spool import spooling
from quicksand_payment_ops import reconcile
from shop.history import client_record


class Orders(reconcile.Reconciliation):
    counted = "orders"

    @cached_property
    def shop(self) -> Client:
        return Client(self.client, self.addresses.edge, Tokens.load(self.given.stack))

    async def search(self) -> tuple[Sequence[OrderCase], int]:
        told, mailsink = self.given.told, self.addresses.simulators["mailsink"]
        with spooling() as spool:
            spool.add(witnesses.history_rows(client_record.stream(told) if told else ()))
            await witnesses.collect(spool, self.client, self.providers.ledger_pages(), mailsink)
            async with primary(self.addresses) as node:
                return await search(node, witnesses.slices(spool), self.providers.is_kept, self.given.wait)

    async def repair(self, case: reconcile.Case) -> None:
        """Cancel through the API, as the customer did or else as staff, so that stock, payment and emails follow."""
        if not (isinstance(case, OrderCase) and case.remedy == "cancel"):
            await super().repair(case)
            return
        path = f"/orders/{case.subject}/cancel" if case.customer else f"/orders/staff/{case.subject}/cancel"
        response = await self.shop.ask("POST", path, customer=case.customer or "admin")
        if response.status != 200:
            raise StackError(f"the shop has responded {response.status}")


def main() -> None:
    parser = Parser(prog="quicksand reconcile", description=__doc__)
    parser.add_argument("--told", type=Path, metavar="FILE", help="the client history: a load test's JSON lines")
    waiting = "timeout for pending orders that were charged (150)"
    parser.add_argument("--wait", type=durations.seconds, default=150, metavar="SECONDS", help=waiting)
    reconcile.main(Orders, parser)


if __name__ == "__main__":
    main()
