"""`python -m quicksand.doctor`: what is wrong, worst first, each with its runbook; and what overdue orders wait for.

Exits 1 if something is broken or an order is overdue, 2 if it could not look at the orders. Warnings alone leave 0.
"""

import asyncio
import json
import sys
from collections.abc import Iterator
from dataclasses import asdict
from itertools import islice

from quicksand.command import CANNOT, Parser, sentences
from quicksand.doctor import drift
from quicksand.doctor.examination import Patient, Report, examine
from quicksand.errors import StackError
from quicksand.verify.addresses import Addresses

FINDINGS, ORDERS = 12, 3  # what fits on one screen


def lines(report: Report, *, everything: bool) -> Iterator[str]:
    shown = report.findings if everything else report.findings[:FINDINGS]
    for finding in shown:
        runbook = f" (docs/runbooks/{finding.runbook}.md)" if finding.runbook else ""
        yield f"{finding.severity:<8} {finding.where}: {finding.what}{runbook}"
    if len(shown) < len(report.findings):
        yield f"and {len(report.findings) - len(shown)} more: see --all"
    if not report.broken:
        yield "nothing was found to be broken"
    if report.overdue is None:
        return
    for order_id, order in islice(report.overdue.items(), None if everything else ORDERS):
        yield f"order {order_id} {order.status}, {order.overdue_seconds:.0f} s past its deadline"
        yield from (f"  waits for {line}" for line in order.waits)
    hidden = not everything and len(report.overdue) > ORDERS
    yield f"{len(report.overdue)} overdue orders have something outstanding" + (": see --all" if hidden else "")


def document(report: Report) -> dict[str, object]:
    orders = None if report.overdue is None else {str(id_): asdict(order) for id_, order in report.overdue.items()}
    return {"findings": [asdict(finding) for finding in report.findings], "overdue": orders}


def export_drift(stack: str | None) -> None:
    """Until it is interrupted. Raises `StackError` where no Pushgateway is known."""
    addresses = Addresses.load(stack)
    if addresses.own:
        raise StackError("--export-drift knows only our broker: doctor without it compares yours once")
    if not addresses.pushgateway:
        raise StackError("--export-drift needs PUSHGATEWAY_URL: python -m quicksand.runtime env prints it")
    try:
        drift.export(
            lambda: drift.monitor(addresses.management, Addresses.load(stack).monitor_password), addresses.pushgateway
        )
    except KeyboardInterrupt:
        return


def main() -> None:
    parser = Parser(prog="python -m quicksand.doctor", description=__doc__)
    parser.add_argument("--stack", help="the stack's name; else STACK, else the default one")
    parser.add_argument("--all", action="store_true", help="more than one screen, as into a pipe or a file")
    parser.add_argument("--json", action="store_true", help="the findings and the overdue orders for a program")
    parser.add_argument(
        "--export-drift",
        action="store_true",
        help="only compare the broker with its declaration, again and again, for the alert BrokerDrift",
    )
    arguments = parser.parse_args()
    with sentences():
        if arguments.export_drift:
            export_drift(arguments.stack)
            return
        report = asyncio.run(examine(Patient.load(arguments.stack)))
    everything = arguments.all or not sys.stdout.isatty()
    print(json.dumps(document(report), indent=2) if arguments.json else "\n".join(lines(report, everything=everything)))
    sys.exit(CANNOT if report.overdue is None else int(report.broken or bool(report.overdue)))


if __name__ == "__main__":
    main()
