"""Checks that a service can read and write its keys in Redis, and run scripts, within its timeout."""

import asyncio
import shlex
from contextlib import suppress
from uuid import uuid4

from redis.exceptions import (
    AskError,
    AuthenticationError,
    ClusterCrossSlotError,
    ClusterDownError,
    NoPermissionError,
    ResponseError,
)

from chassis.cache.redis import Redis, RedisAwayError
from chassis.cache.settings import RedisSettings
from chassis.check.findings import Finding, tls_label, unreachable
from chassis.overload.rate_limit import take_shared
from chassis.runtime import tls

# The ACL of the bundled Redis, plus EVAL and EVALSHA, because an external Redis lacks our preloaded Lua functions.
RIGHTS = "+@read +@write +fcall +@connection +time -@dangerous -scan -randomkey +eval +evalsha"
CLUSTERED = (ClusterCrossSlotError, ClusterDownError, AskError)  # `AskError` also covers MOVED replies
MAX_WAIT_SECONDS = 3.0
TRIES = 5  # attempts to meet the service's timeout; one slow attempt may be this process's own fault


async def check(service: str, settings: RedisSettings) -> list[Finding]:
    server = f"Redis {settings.host}:{settings.port}"
    try:
        await _probe(settings.model_copy(update={"timeout_seconds": max(MAX_WAIT_SECONDS, settings.timeout_seconds)}))
    except RedisAwayError as error:
        return [await _failure(service, server, settings, error.__cause__ or error)]
    for _ in range(TRIES):
        with suppress(RedisAwayError):
            await _probe(settings)
            return [
                Finding(ok=True, sentence=f"{server} lets {settings.user} use keys and scripts {tls_label(settings)}")
            ]
    slow = f"takes longer than {settings.timeout_seconds:g} s to connect and respond"
    return [Finding(ok=False, sentence=f"{server} {slow}: raise QS_REDIS_TIMEOUT_SECONDS")]


async def _failure(service: str, server: str, settings: RedisSettings, cause: BaseException) -> Finding:
    if isinstance(cause, AuthenticationError | NoPermissionError):
        sentence = f"{server} rejects user {settings.user} ({cause}): make the user as below"
        return Finding(ok=False, sentence=sentence, repair=repair(service, settings))
    if isinstance(cause, CLUSTERED):
        advice = "the rate limiter updates many keys in one script, so use a Redis without cluster mode"
        return Finding(ok=False, sentence=f"{server} is a Redis Cluster ({cause}): {advice}")
    if isinstance(cause, ResponseError):
        advice = "it must be a primary that has free memory or evicts keys, of version 7 or newer"
        return Finding(ok=False, sentence=f"{server} rejects a command of the service ({cause}): {advice}")
    if settings.tls and isinstance(cause, TimeoutError) and await _accepts_connections(settings):
        # A Redis without TLS reads the handshake as the start of a command, and waits for the rest.
        return Finding(ok=False, sentence=f"{server} {tls.plain(settings.variables)}")
    return unreachable(server, settings, cause)


async def _probe(settings: RedisSettings) -> None:
    """Read as the cache does, and write as the rate limiter does. The two written keys expire after a second."""
    redis, caller = Redis(settings), f"check-{uuid4()}"
    try:
        await redis.call(lambda client: client.get(f"{redis.prefix}:{caller}"))
        # Write two keys in different hash slots, so that a Redis Cluster fails the check. Names that differ in one
        # character are never in the same slot.
        await take_shared(redis, 1, 1, {f"{caller}-a": 0, f"{caller}-b": 0})
    finally:
        with suppress(OSError):
            await redis.close()


async def _accepts_connections(settings: RedisSettings) -> bool:
    try:
        async with asyncio.timeout(MAX_WAIT_SECONDS):
            _, writer = await asyncio.open_connection(settings.host, settings.port)
    except OSError:
        return False
    writer.transport.abort()
    return True


def repair(service: str, settings: RedisSettings) -> str:
    """Return a redis-cli command that creates the user. The password is piped in as the last argument."""
    user = shlex.join([settings.user, "on", f"~{settings.user}:*"])
    return (
        "# REDIS_ADMIN holds the options with which redis-cli connects as an administrator: -u URL --cacert FILE\n"
        f"""password=$(head -n 1 "${{SECRETS:?}}/redis/{service}" | tr -d '\\r\\n') && test -n "$password" &&\n"""
        f"""  printf '>%s' "$password" | redis-cli ${{REDIS_ADMIN:?}} -e -x ACL SETUSER {user} \\\n    {RIGHTS}"""
    )
