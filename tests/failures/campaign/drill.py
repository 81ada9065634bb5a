"""`drill.py FILE ARGUMENTS..`: `quicksand.drill`, which appends each response to a fault's own customer to FILE.

The load's record lacks them, but the dashboards count them. Often that customer is the only one whose orders are shed.
"""

import sys
from pathlib import Path

from quicksand.clients.history import Exchange
from quicksand.drill.__main__ import main
from shop.client import Client
from shop.faults import customer

if __name__ == "__main__":
    file = Path(sys.argv.pop(1))

    class Recorded(Client):
        def _record(self, exchange: Exchange) -> None:
            with file.open("a") as lines:
                print(exchange.at, 0 if exchange.status == "timeout" else exchange.status, file=lines)

    customer.Client = Recorded
    main()
