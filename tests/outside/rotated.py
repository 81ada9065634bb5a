"""What the tests of replaced secrets share: who gets into the servers, and why orders were refused meanwhile."""

import asyncio
import os
import shutil
import subprocess
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

import aio_pika
import asyncpg
import pytest
from redis.asyncio import Redis
from redis.exceptions import AuthenticationError
from yarl import URL

from outside.http import Answer
from outside.shop import Shop
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.passwords import FILES
from quicksand.base.services import SERVICES
from quicksand.runtimes.docker import container_stack
from quicksand.runtimes.docker.production import COMMITTED
from quicksand.stack import Stack
from quicksand.topology.files import read_definitions

# What a machine that is busy with other things answers, whatever its passwords are.
BUSY = {
    "the service is overloaded; try again",
    "the service is overloaded, so the edge shed this request; try again",
    "events of accepted requests are not published yet; try again",
    "accepted requests take too long to complete; try again",
}
LOCKED = "is locked by another transaction"  # by one that waits for the CPU: a shared transaction waits only 0.25 s
RELOAD = """
import http.client
from base64 import b64encode
patroni = http.client.HTTPConnection("127.0.0.1", 8008)
patroni.request("POST", "/reload", headers={"Authorization": b"Basic " + b64encode(b"patroni:" + input().encode())})
print(patroni.getresponse().status)
"""


def use_copy_of_secrets(request: pytest.FixtureRequest, name: str, *, anew: bool) -> None:
    """Let SECRETS name a copy of the committed ones, which may be replaced. A stack that is kept finds it again."""
    copy = request.config.cache.mkdir(f"{name}-secrets")
    if anew or not any(copy.iterdir()):
        shutil.copytree(COMMITTED, copy, dirs_exist_ok=True)
    os.environ["SECRETS"] = str(copy)


def rotate_by_hand(stack: Stack, *words: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """The command, as a person types it."""
    command = [str(PYTHON), "-m", "quicksand.ops.lifecycle", "rotate", "--stack", stack.name, *words]
    environment = {**os.environ, **variables}
    return subprocess.run(command, cwd=CHECKOUT, env=environment, capture_output=True, text=True, check=False)


def other_than_overload(rejections: Iterable[str]) -> set[str]:
    """The reasons that are not explained by the nodes of a cluster sharing the CPUs of one host."""
    return {reason for reason in rejections if reason not in BUSY and LOCKED not in reason}


def reasons(shop: Shop) -> Counter[str]:
    """Why orders are refused from now on."""
    place, found = shop.place, Counter[str]()

    async def noting(*words: Any, **options: Any) -> Answer:
        answer = await place(*words, **options)
        if answer.status != 202:
            found[answer.json()["detail"]] += 1
        return answer

    shop.place = noting  # type: ignore[method-assign]  # of this one alone
    return found


def passwords(stack: Stack) -> dict[str, str]:
    """All of them, by the place of their file."""
    return {place: stack.secret(user) for user, place in FILES.items()}


async def admitted(stack: container_stack.ContainerStack, tried: Mapping[str, str]) -> set[str]:
    """The places of those passwords with which their user gets into the server."""
    places, (leader, _) = await asyncio.to_thread(lambda: (stack.places, stack.nodes))

    async def gets_in(place: str, password: str) -> bool:
        match place.split("/"):
            case "postgres", role:
                return await _into_postgres(places[leader], role, password)
            case "rabbitmq", user:
                return await _into_rabbitmq(places["rabbitmq"], user, password)
            case "redis", user:
                return await _into_redis(places["redis"], user, password)
        return await asyncio.to_thread(_into_patroni, stack, password)

    return {place for place, password in tried.items() if await gets_in(place, password)}


async def _into_postgres(address: str, role: str, password: str) -> bool:
    owner = SERVICES.get(role.rpartition("_")[0])
    database = owner.database if owner else "orders" if role == "verifier" else "postgres"
    url = f"postgresql://{role}:{password}@{address}/{database}?sslmode=disable"
    try:
        connection = await asyncpg.connect(url + ("&replication=true" if role == "replicator" else ""))
    except asyncpg.InvalidPasswordError:
        return False
    await connection.close()
    return True


async def _into_rabbitmq(address: str, user: str, password: str) -> bool:
    vhost = next(row["vhost"] for row in read_definitions()["permissions"] if row["user"] == user)
    connection = aio_pika.Connection(URL(f"amqp://{user}:{password}@{address}/{vhost}"))
    try:
        await connection.connect()
    except aio_pika.exceptions.ProbableAuthenticationError:
        return False
    finally:
        await connection.close()  # one that was refused, too: else it warns when it is collected
    return True


async def _into_redis(address: str, user: str, password: str) -> bool:
    async with Redis.from_url(f"redis://{user}:{password}@{address}") as client:
        try:
            return bool(await client.ping())
        except AuthenticationError:
            return False


def _into_patroni(stack: container_stack.ContainerStack, password: str) -> bool:
    """Of any node."""
    command = ("/opt/patroni/bin/python", "-c", RELOAD)
    return any(stack.find(node).execute(*command, stdin=password).strip() != "401" for node in stack.postgres)
