"""Check the access that `verify` and `doctor` need on external servers. `quicksand check` runs this last.

The output and the exit status are those of `python -m chassis check`.
"""

import asyncio
import logging
import sys
from functools import partial

from aio_pika.exceptions import ChannelNotFoundEntity

from chassis.check import Finding, broker, database
from chassis.check.findings import lines
from chassis.messaging.link import Link
from quicksand.base.errors import StackError
from quicksand.base.passwords import FILES
from quicksand.clients.addresses import Addresses
from quicksand.clients.broker import declared_queues
from quicksand.clients.command import Parser, sentences
from quicksand.ops.doctor import drift
from quicksand.topology.management import ManagementError

NAME = "observer"  # the output's name for the read-only accounts that `verify` and `doctor` use


async def findings(addresses: Addresses, definitions: str) -> list[Finding]:
    """Check that the read-only accounts of `verify` and `doctor` have the access that they need.

    `definitions` is the command that prints the broker's definitions. Findings quote that command as the repair.
    """
    if (own := addresses.own) is None:  # `own` holds the settings of the user's external servers
        raise StackError(
            "our servers have the observer already: name yours in OWN_SERVERS, see docs/how-to/external-servers.md"
        )
    trials: list[tuple[str, str, broker.VhostCheck]] = [
        (vhost, "count messages", partial(_try_counting, queue)) for vhost, queue in dict(declared_queues()).items()
    ]
    found = await asyncio.gather(
        *(database.check_reader(service, settings, FILES["verifier"]) for service, settings in own.databases.items()),
        broker.check_trials(own.broker, trials, definitions),
        asyncio.to_thread(_check_management, addresses, broker.repair(own.broker, definitions)),
    )
    return [finding for each in found for finding in each]


async def _try_counting(queue: str, link: Link) -> str:
    try:
        await (await link.channel(confirms=False)).get_queue(queue)
    except ChannelNotFoundEntity:
        return f"queue '{queue}' is missing"
    return ""


def _check_management(addresses: Addresses, repair: str) -> list[Finding]:
    if not addresses.management:
        return []
    server = f"the management API {addresses.management}"
    try:
        with drift.connect_management(addresses) as management:
            management.get("nodes")  # fails unless the user has RabbitMQ's tag `monitoring`
    except ManagementError as error:
        advice = "correct MANAGEMENT_URL, or import the definitions below"
        return [Finding(ok=False, sentence=f"{server} cannot be used: {error}; {advice}", repair=repair)]
    return [Finding(ok=True, sentence=f"{server} accepts {drift.USER}")]


def main() -> None:
    parser = Parser(prog="python -m quicksand.ops.check.needs", description=__doc__)
    parser.add_argument("--definitions", metavar="COMMAND", default=broker.DEFINITIONS, help="as for a service")
    arguments = parser.parse_args()
    logging.getLogger("aiormq").setLevel(logging.CRITICAL)  # the findings already report each rejection
    with sentences():  # prints an expected error as one line, and exits
        addresses = Addresses.load()
        found = asyncio.run(findings(addresses, arguments.definitions))
    print("\n".join(lines(NAME, found)))
    if not addresses.management:
        print(f"# --      {NAME}: MANAGEMENT_URL is not set, so verify and doctor will see less of the broker")
    sys.exit(0 if all(finding.ok for finding in found) else 1)


if __name__ == "__main__":
    main()
