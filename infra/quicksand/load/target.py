"""The stack under test: its addresses, its tokens, and a check that it responds."""

import os
import sys
from dataclasses import dataclass
from pathlib import Path
from uuid import uuid4

import aiohttp

from quicksand import runtimes
from quicksand.base import simulators
from quicksand.base.ports import taken
from quicksand.clients.tokens import Tokens
from quicksand.load.plan import Plan
from quicksand.load.profiles import Profile
from quicksand.load.script import script
from quicksand.stack import Stack, StackError

REQUEST_SECONDS = 10.0


@dataclass(frozen=True)
class Target:
    stack: Stack
    edge: str
    prometheus: str
    tokens: Tokens

    @classmethod
    def find(cls, name: str | None) -> Target:
        """Return the stack of this name as a target. Raises `StackError` if the stack is not running."""
        return cls.of(runtimes.running(name))

    @classmethod
    def of(cls, stack: Stack) -> Target:
        """Return this stack as a target. The variables EDGE_URL and PROMETHEUS_URL override its addresses."""
        overrides = {key: os.environ[key] for key in ("EDGE_URL", "PROMETHEUS_URL") if os.environ.get(key)}
        defaults = stack.addresses
        addresses = defaults | overrides
        if addresses["EDGE_URL"] != defaults.get("EDGE_URL", addresses["EDGE_URL"]):
            print(
                f"warning: EDGE_URL sends the requests to {overrides['EDGE_URL']}, not to the edge of '{stack.name}',"
                f" {defaults['EDGE_URL']}: unset it unless that is a proxy for this stack",
                file=sys.stderr,
            )
        if "PROMETHEUS_URL" not in addresses:
            raise StackError(f"'{stack.name}' has no Prometheus of its own: name yours in PROMETHEUS_URL")
        return cls(stack, addresses["EDGE_URL"], addresses["PROMETHEUS_URL"], Tokens.load(stack.name))

    @property
    def metrics_port(self) -> int | None:
        """The port on which the generator serves its metrics; `None` if nothing scrapes them."""
        if chosen := os.environ.get("LOAD_METRICS_PORT"):
            if not chosen.isdigit():
                raise StackError(f"LOAD_METRICS_PORT={chosen} is no port: write a number, or leave it out")
            return int(chosen)
        return self.stack.load_port

    async def check(self) -> None:
        """Raise `StackError` if the edge does not respond, or another load test is running."""
        if self.metrics_port and taken(self.metrics_port):
            raise StackError(f"port {self.metrics_port} is taken: is another load test of this stack running?")
        try:
            async with (
                aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(REQUEST_SECONDS)) as http,
                http.get(self.edge),
            ):
                pass
        except (aiohttp.ClientError, OSError) as error:
            reason = str(error) or type(error).__name__
            raise StackError(f"nothing responds at {self.edge} ({reason}): see quicksand status") from None

    def plan(self, profile: Profile, directory: Path, seed: str) -> Plan:
        """Create a plan for this stack, without the set-up's data. Raises `StackError` for an invalid load script."""
        return Plan(
            run=f"{directory.name}-{uuid4().hex[-6:]}",  # unique, because it prefixes the idempotency keys
            profile=profile,
            directory=directory,
            stack=self.stack.name,
            seed=seed,
            starts=script().starts,
            successful_ends=script().successful_ends,
            simulators=simulators.urls(self.stack.addresses),
            metrics_port=self.metrics_port,
        )
