"""`quicksand minimal`: run the minimal saga on a native stack's servers, until Ctrl-C."""

import json
import time
from contextlib import suppress

from quicksand import runtimes
from quicksand.clients.command import Parser, sentences
from shop.experiments.contrast.running import Minimal
from shop.experiments.contrast.workspace import SERVICES

ORDER = {"items": [{"sku": "ticket", "quantity": 2}], "payment_token": "tok_ok", "email": "me@shop.example"}
USAGE = """Place an order:
  curl {EDGE_URL}/orders -H 'Idempotency-Key: first' -H 'Content-Type: application/json' \\
       -d '{order}'
API:      {EDGE_URL}/docs
Provider: {PROVIDER_URL} (charges, and switches for faults)
Emails:   {MAILSINK_URL}
A service that you kill restarts, with your edits of {source}. Ctrl-C stops all and deletes their data."""


def main() -> None:
    parser = Parser(prog="quicksand minimal", description="Run the minimal saga on a native stack's servers.")
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    arguments = parser.parse_args()
    with (
        sentences(),
        suppress(KeyboardInterrupt),
        Minimal.running(runtimes.running(arguments.stack), "minimal") as saga,
    ):
        saga.stock({"ticket": 1000}, price_cents=1800)
        print(USAGE.format(**saga.addresses, order=json.dumps(ORDER), source=saga.source))
        shown: dict[str, int] = {}
        while True:
            for service in SERVICES:
                if shown.get(service) != (pid := saga.pid(service)):
                    shown[service] = pid
                    print(f"{service:13} pid {pid}  {saga.url(service)}/metrics  {saga.log(service)}", flush=True)
            time.sleep(1)
            saga.supervise()


if __name__ == "__main__":
    main()
