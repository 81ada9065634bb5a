"""What a service needs of Redis: to read and write its own keys, and to run scripts, within its deadline."""

import asyncio
import shlex
from contextlib import suppress
from uuid import uuid4

from redis.exceptions import AuthenticationError, NoPermissionError

from chassis.cache.redis import Redis, RedisAwayError, RedisSettings
from chassis.check.findings import Finding, how, unreachable
from chassis.overload.rate_limit import TAKE
from chassis.runtime import tls

# Those of the stack's own Redis, and scripts as text, because another Redis lacks our functions.
RIGHTS = "+@read +@write +fcall +@connection +time -@dangerous -scan -randomkey +eval +evalsha"
PATIENCE_SECONDS = 3.0
TRIES = 5  # within the service's deadline: this process may be slow itself


async def check(service: str, settings: RedisSettings) -> list[Finding]:
    server = f"Redis {settings.host}:{settings.port}"
    try:
        await _try(settings.model_copy(update={"timeout_seconds": max(PATIENCE_SECONDS, settings.timeout_seconds)}))
    except RedisAwayError as error:
        cause = error.__cause__ or error
        if isinstance(cause, AuthenticationError | NoPermissionError):
            sentence = f"{server} refuses user {settings.user} ({cause}): make the user as below"
            return [Finding(ok=False, sentence=sentence, repair=repair(service, settings))]
        if settings.tls and isinstance(cause, TimeoutError) and await _listens(settings):
            # Without TLS, Redis takes the handshake for the beginning of a command, and waits for the rest.
            return [Finding(ok=False, sentence=f"{server} {tls.plain(settings.variables)}")]
        return [unreachable(server, settings, cause)]
    for _ in range(TRIES):
        with suppress(RedisAwayError):
            await _try(settings)
            return [Finding(ok=True, sentence=f"{server} lets {settings.user} use keys and scripts {how(settings)}")]
    slow = f"takes longer than {settings.timeout_seconds:g} s to connect and answer"
    return [Finding(ok=False, sentence=f"{server} {slow}: raise QS_REDIS_TIMEOUT_SECONDS")]


async def _try(settings: RedisSettings) -> None:
    """The key does not exist, and the script is given none, so nothing changes."""
    redis, key = Redis(settings), f"{settings.user}:check:{uuid4()}"
    try:
        await redis.call(lambda client: client.get(key))
        await redis.call(lambda client: client.pexpire(key, 1))
        await redis.run(TAKE, [], [1, 1])
    finally:
        with suppress(OSError):
            await redis.close()


async def _listens(settings: RedisSettings) -> bool:
    try:
        async with asyncio.timeout(PATIENCE_SECONDS):
            _, writer = await asyncio.open_connection(settings.host, settings.port)
    except OSError:
        return False
    writer.transport.abort()
    return True


def repair(service: str, settings: RedisSettings) -> str:
    """A call of redis-cli that makes the user. The password is its last word, and is read from the pipe."""
    user = shlex.join([settings.user, "on", f"~{settings.user}:*"])
    return (
        "# REDIS_ADMIN holds the options with which redis-cli connects as an administrator: -u URL --cacert FILE\n"
        f"""password=$(head -n 1 "${{SECRETS:?}}/redis/{service}" | tr -d '\\r\\n') && test -n "$password" &&\n"""
        f"""  printf '>%s' "$password" | redis-cli ${{REDIS_ADMIN:?}} -e -x ACL SETUSER {user} \\\n    {RIGHTS}"""
    )
