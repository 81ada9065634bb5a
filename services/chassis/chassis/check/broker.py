"""Checks what a service needs from RabbitMQ: its vhosts, exchange and queues, and permission to publish and consume.

Bindings and policies are not checked, because a service's permissions do not allow reading them.
"""

import asyncio
import shlex
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial

from aio_pika.exceptions import ChannelNotFoundEntity, ConnectionClosed, InvalidFrameError, ProbableAuthenticationError

from chassis.check.findings import TIMEOUT_SECONDS, Finding, tls_label, unreachable
from chassis.messaging import BrokerSettings, Contract
from chassis.messaging.broker import EXCHANGE
from chassis.messaging.link import BROKER_ERRORS, Link
from chassis.messaging.publishing import marker, rights
from chassis.messaging.underlay import ChannelAccessRefused
from chassis.schema.tables import PARTITIONS

DEFINITIONS = 'QS_SECRETS_DIR="${SECRETS:?}" python -m quicksand.topology definitions'
VhostCheck = Callable[[Link], Awaitable[str]]  # returns what is missing, or an empty string


async def check(settings: BrokerSettings, contract: Contract, definitions: str = DEFINITIONS) -> list[Finding]:
    trials: list[tuple[str, str, VhostCheck]] = [(contract.vhost, "publish", partial(_check_publish, contract))]
    trials += [(vhost, "consume", partial(_check_consume, contract)) for vhost in contract.consumes]
    return await check_trials(settings, trials, definitions)


async def check_trials(
    settings: BrokerSettings, trials: list[tuple[str, str, VhostCheck]], definitions: str
) -> list[Finding]:
    """Run each check in `trials`, a list of (vhost, purpose, check), on a new connection to the vhost."""
    server = f"broker {settings.host}:{settings.port}"

    def missing(issue: str) -> Finding:
        return Finding(
            ok=False, sentence=f"{issue}: import the definitions below", repair=repair(settings, definitions)
        )

    findings: list[Finding] = []
    for vhost, purpose, trial in trials:
        where = f"vhost '{settings.name_of(vhost)}'"
        try:
            issue = await _run_trial(settings, vhost, trial)
        except ProbableAuthenticationError:
            return [missing(f"{server} rejects user {settings.user} with this password")]
        except InvalidFrameError, ConnectionClosed:
            issue = f"it does not exist, is closed to user {settings.user}, is down, or has too many connections"
        except BROKER_ERRORS as error:
            return [*findings, unreachable(server, settings, error)]
        allowed = f"{server} lets {settings.user} {purpose} in {where} {tls_label(settings)}"
        findings.append(missing(f"{where} of {server}: {issue}") if issue else Finding(ok=True, sentence=allowed))
    return findings


async def _run_trial(settings: BrokerSettings, vhost: str, trial: VhostCheck) -> str:
    link = await Link.opened(settings, vhost, "check")
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            return await trial(link)
    except ChannelAccessRefused as error:
        return f"a permission is missing ({error})"
    finally:
        await link.close()


async def _check_publish(contract: Contract, link: Link) -> str:
    try:
        await (await link.channel(confirms=False)).get_exchange(EXCHANGE)
    except ChannelNotFoundEntity:
        return f"exchange '{EXCHANGE}' is missing"
    try:
        await (await link.channel(confirms=False)).get_queue(marker.queue(contract))
    except ChannelNotFoundEntity:
        return f"queue '{marker.queue(contract)}' is missing, so a loss of the broker's data would not be noticed"
    rejected = await rights.first_rejected(link, [event.type for event in contract.publishes])
    return rejected and f"user {contract.service} may not publish {rejected}"


async def _check_consume(contract: Contract, link: Link) -> str:
    channel = await link.channel(confirms=False)
    for queue in (*map(contract.queue, range(PARTITIONS)), contract.dead_letter_queue):
        try:
            await channel.get_queue(queue)
        except ChannelNotFoundEntity:
            return f"queue '{queue}' is missing"
    # Test the permission to consume on a queue that does not exist, so that no message is taken. This works because the
    # broker checks the permission before it looks up the queue.
    absent = await channel.get_queue(contract.queue(rights.NO_PARTITION), ensure=False)
    with suppress(ChannelNotFoundEntity):
        await absent.get(fail=False, timeout=None)
    return ""


def repair(settings: BrokerSettings, definitions: str) -> str:
    """Return a shell command that imports the users, vhosts, permissions and queues of all services."""
    renamed = f" --vhosts {shlex.quote(settings.vhosts)}" if settings.vhosts else ""
    return (
        "# BROKER_API is the URL of the management API. BROKER_ADMIN is an administrator: curl asks for the password.\n"
        # Or `definitions`, if run in a container, reads the rest of the script.
        f"{definitions}{renamed} </dev/null |\n"
        """  curl -sS --fail-with-body -u "${BROKER_ADMIN:?}" -H 'Content-Type: application/json' \\\n"""
        '    --data-binary @- "${BROKER_API:?}/api/definitions"'
    )
