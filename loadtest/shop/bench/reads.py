"""`quicksand bench reads`: product reads per second from the edge cache, Redis, the replica and the primary.

The sources take turns, so that other load on the host affects all equally. All but the edge cache are read directly
from one instance of the order service, so that the edge's overhead is not measured.
"""

import asyncio
import time
from dataclasses import dataclass

import uvloop

from chassis import durations
from quicksand.base.errors import StackError
from quicksand.clients.command import Parser, sentences
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack
from quicksand.stack import remembered
from shop.bench.client import BrokenOffError, connect, request
from shop.skus import tool_sku

SKU = tool_sku("bench-reads")
CONNECTIONS = 8
TURNS = 5
AT_MOST = 15_000  # reads per source, below the edge's limit of 20,000 per address in ten seconds
PRODUCT = {"name": "Bench", "price_cents": 1000, "stocked": 1}
PRIMARY = {"x_consistency_token": "primary"}  # this special token routes a read to the primary


@dataclass(frozen=True)
class Place:
    """A source of reads, and a request that it serves. The product list bypasses the caches."""

    name: str
    component: str
    content: bytes


PLACES = (
    Place("edge cache", "edge", request("GET", f"/products/{SKU}")),
    Place("Redis", "order", request("GET", f"/products/{SKU}")),
    Place("replica", "order", request("GET", "/products?limit=1")),
    Place("primary", "order", request("GET", "/products?limit=1", **PRIMARY)),
)


async def measure(stack: NativeStack, seconds: float) -> dict[str, float]:
    """Return the responses per second, by source."""
    edge = await connect(stack.url("edge"))
    await edge.request(request("PUT", f"/products/{SKU}", PRODUCT, **Tokens.load(stack.name).header("admin")))
    edge.close()
    answers = dict.fromkeys((place.name for place in PLACES), 0)
    taken = dict.fromkeys(answers, 0.0)
    for _ in range(TURNS):
        for place in PLACES:
            began = time.perf_counter()
            clients = (_client(stack, place, began + seconds / TURNS) for _ in range(CONNECTIONS))
            answers[place.name] += sum(await asyncio.gather(*clients))
            taken[place.name] += time.perf_counter() - began
    return {name: count / taken[name] for name, count in answers.items()}


async def _client(stack: NativeStack, place: Place, until: float) -> int:
    connection, answers = await connect(stack.url(place.component)), 0
    try:
        while answers < AT_MOST // TURNS // CONNECTIONS and time.perf_counter() < until:
            answer = await connection.request(place.content)
            if answer.status != 200:
                raise StackError(f"{place.name}: a read got status {answer.status}: wait half a minute, then try again")
            answers += 1
    except BrokenOffError as error:
        raise StackError(f"{place.name}: the connection broke: {error}; see quicksand status") from None
    finally:
        connection.close()
    return answers


def main() -> None:
    parser = Parser(prog="quicksand bench reads", description="Read throughput of each cache and node.")
    parser.add_argument(
        "--seconds", type=durations.positive_seconds, default=5, help="duration of each measurement (5)"
    )
    parser.add_argument("--stack", default=remembered.name_or_default(), help="stack name (env STACK)")
    arguments = parser.parse_args()
    with sentences():
        rates = uvloop.run(measure(NativeStack(arguments.stack), arguments.seconds))
    for name, rate in rates.items():
        print(f"{name:12} {rate:8.0f}/s  {rate / max(rates['primary'], 1):6.1f} times the primary")


if __name__ == "__main__":
    main()
