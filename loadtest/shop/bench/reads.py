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
from shop.bench.client import ConnectionLostError, connect, request
from shop.skus import tool_sku

SKU = tool_sku("bench-reads")
CONNECTIONS = 8
TURNS = 5
MAX_READS = 15_000  # reads per source; stays below the edge's rate limit of 20,000 per address in ten seconds
PRODUCT = {"name": "Bench", "price_cents": 1000, "stocked": 1}
PRIMARY = {"x_consistency_token": "primary"}  # this special token routes a read to the primary


@dataclass(frozen=True)
class Source:
    """A cache or database, and a request that it serves. The databases get the product list, which is never cached."""

    name: str
    component: str
    content: bytes


SOURCES = (
    Source("edge cache", "edge", request("GET", f"/products/{SKU}")),
    Source("Redis", "order", request("GET", f"/products/{SKU}")),
    Source("replica", "order", request("GET", "/products?limit=1")),
    Source("primary", "order", request("GET", "/products?limit=1", **PRIMARY)),
)


async def measure(stack: NativeStack, seconds: float) -> dict[str, float]:
    """Return the responses per second, by source."""
    edge = await connect(stack.url("edge"))
    await edge.request(request("PUT", f"/products/{SKU}", PRODUCT, **Tokens.load(stack.name).header("admin")))
    edge.close()
    responses = dict.fromkeys((source.name for source in SOURCES), 0)
    elapsed = dict.fromkeys(responses, 0.0)
    for _ in range(TURNS):
        for source in SOURCES:
            began = time.perf_counter()
            clients = (_client(stack, source, began + seconds / TURNS) for _ in range(CONNECTIONS))
            responses[source.name] += sum(await asyncio.gather(*clients))
            elapsed[source.name] += time.perf_counter() - began
    return {name: count / elapsed[name] for name, count in responses.items()}


async def _client(stack: NativeStack, source: Source, until: float) -> int:
    """Read from the source on one connection until the deadline, and return the number of responses."""
    connection, responses = await connect(stack.url(source.component)), 0
    try:
        while responses < MAX_READS // TURNS // CONNECTIONS and time.perf_counter() < until:
            response = await connection.request(source.content)
            if response.status != 200:
                raise StackError(
                    f"{source.name}: a read got status {response.status}: wait half a minute, then try again"
                )
            responses += 1
    except ConnectionLostError as error:
        raise StackError(f"{source.name}: the connection broke: {error}; see quicksand status") from None
    finally:
        connection.close()
    return responses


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
