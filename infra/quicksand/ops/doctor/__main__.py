"""`quicksand doctor`: print what fails and why, worst first, with runbooks, and what overdue sagas wait for.

Exits 1 if anything is broken, such as failing requests, sagas or backups. Exits 2 if the databases cannot be read, or
the stack's Prometheus has no data. Exits 0 if there are only warnings.
"""

import asyncio
import json
import sys
from collections.abc import Iterator
from dataclasses import asdict
from itertools import islice
from pathlib import Path

from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.clients.addresses import Addresses
from quicksand.clients.command import EXIT_CANNOT_RUN, Parser, sentences
from quicksand.clients.prometheus import SCRAPE_SECONDS
from quicksand.ops.doctor import drift
from quicksand.ops.doctor.examination import ExaminedStack, Report, examine

MAX_FINDINGS, MAX_SUBJECTS = 12, 3  # as many as fit on one screen
RETRIES = 3  # one scrape interval apart, because Prometheus has no data in a stack's first seconds


def lines(report: Report, *, everything: bool) -> Iterator[str]:
    if report.unmeasured and not report.broken:
        yield f"health unknown: there are no metrics of {', '.join(report.unmeasured)}"
    shown = report.findings if everything else report.findings[:MAX_FINDINGS]
    for finding in shown:
        runbook = f" ({_runbook_path(finding.runbook).as_posix()})" if finding.runbook else ""
        yield f"{finding.severity:<8} {finding.where}: {finding.what}{runbook}"
    if len(shown) < len(report.findings):
        yield f"and {len(report.findings) - len(shown)} more: see --all"
    if not report.broken and not report.unmeasured:
        yield "nothing was found to be broken"
    if report.overdue is None:
        return
    for id_, subject in islice(report.overdue.items(), None if everything else MAX_SUBJECTS):
        yield f"{PROJECT.subject} {id_} {subject.status}, {subject.overdue_seconds:.0f} s past its deadline"
        yield from (f"  waits for {line}" for line in subject.waits)
    more = ": see --all" if not everything and len(report.overdue) > MAX_SUBJECTS else ""
    yield f"{len(report.overdue)} overdue {PROJECT.subjects} have something outstanding{more}"


def _runbook_path(runbook: str) -> Path:
    """Return a runbook's path relative to the project. The project's own runbook takes precedence."""
    own = Path("docs", "runbooks", f"{runbook}.md")
    return own if (CHECKOUT / own).exists() else KIT.relative_to(CHECKOUT) / own


def document(report: Report) -> dict[str, object]:
    overdue = None if report.overdue is None else {str(id_): asdict(one) for id_, one in report.overdue.items()}
    findings = [{key: getattr(one, key) for key in ("severity", "where", "what", "runbook")} for one in report.findings]
    return {"findings": findings, "overdue": overdue, "unmeasured": list(report.unmeasured)}


def status(report: Report, *, monitored: bool) -> int:
    """Return the exit status. Missing metrics are an error only if the stack is `monitored` by a Prometheus."""
    if report.overdue is None:
        return EXIT_CANNOT_RUN
    if report.broken:
        return 1
    return EXIT_CANNOT_RUN if report.unmeasured and monitored else 0


async def _examine_with_retries(patient: ExaminedStack) -> Report:
    for _ in range(RETRIES if patient.prometheus else 0):
        report = await examine(patient)
        if report.broken or not report.unmeasured or any(one.where == "prometheus" for one in report.findings):
            return report
        await asyncio.sleep(SCRAPE_SECONDS)
    return await examine(patient)


def export_drift(stack: str | None) -> None:
    """Export the topology drift until interrupted. Raises `StackError` if no Pushgateway is configured."""
    addresses = Addresses.load(stack)
    if addresses.own:  # the user's own Postgres and RabbitMQ, which are external to the stack
        raise StackError(
            "--export-drift supports only the stack's broker: doctor without it checks an external one once"
        )
    if not addresses.pushgateway:
        raise StackError("--export-drift needs PUSHGATEWAY_URL: quicksand env prints it")
    try:
        drift.export(
            lambda: drift.management_client(addresses.management, Addresses.load(stack).monitor_password),
            addresses.pushgateway,
        )
    except KeyboardInterrupt:
        return


def main() -> None:
    parser = Parser(prog="quicksand doctor", description=__doc__)
    parser.add_argument("--stack", help="stack name (default: $STACK, or the default stack)")
    parser.add_argument("--all", action="store_true", help="print all findings, even beyond one screen")
    parser.add_argument(
        "--json", action="store_true", help=f"print the findings and the overdue {PROJECT.subjects} as JSON"
    )
    parser.add_argument(
        "--export-drift",
        action="store_true",
        help="only check the broker for topology drift, periodically, for the alert BrokerDrift",
    )
    arguments = parser.parse_args()
    with sentences():  # prints an expected error as one line, and exits
        if arguments.export_drift:
            export_drift(arguments.stack)
            return
        patient = ExaminedStack.load(arguments.stack)
        report = asyncio.run(_examine_with_retries(patient))
    everything = arguments.all or not sys.stdout.isatty()
    print(json.dumps(document(report), indent=2) if arguments.json else "\n".join(lines(report, everything=everything)))
    sys.exit(status(report, monitored=bool(patient.prometheus)))


if __name__ == "__main__":
    main()
