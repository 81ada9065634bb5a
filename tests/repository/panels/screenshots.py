"""`python -m panels.screenshots`: play a drill on a temporary stack, and render all dashboards as Grafana does.

By default these are the manual's pictures: calm, the fault, and the recovery. With --during they end before the fault
does, and rows are collapsed: what somebody on call would open. The directory `open` then has them with open rows.
"""

import argparse
import asyncio
import json
import os
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from chassis import durations
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.ports import HOST
from quicksand.clients.command import Parser, positive, sentences
from quicksand.clients.prometheus import RATE_SECONDS, Prometheus, Window
from quicksand.drill.campaign import Campaign
from quicksand.drill.declared import chosen
from quicksand.drill.progress import Kind, Step, terminal_reporter
from quicksand.drill.running import run_under_load
from quicksand.load.plan import Plan
from quicksand.load.target import Target
from quicksand.load.verdict import Check
from quicksand.observe import pictures
from quicksand.observe.preview import boards
from quicksand.runtimes.native import NativeStack, free_base, passwords
from quicksand.runtimes.native.postgres import NODES

CALM_SHARE = 0.3  # of the time, before the fault
FIRST_EXPORTER_PORT = 58  # above the stack's base port


class Incident:
    """`act` plays the drill beside a load. Afterwards `window` is the time to show."""

    def __init__(self, target: Target, arguments: argparse.Namespace) -> None:
        (self._drill,) = chosen([arguments.drill])
        self._drill.fault.check(target.stack)
        self._campaign = Campaign(target, [self._drill], self._note)
        self._seconds, self._during = 60 * arguments.minutes, arguments.during
        self._print = terminal_reporter()
        self._times: dict[Kind, float] = {}
        self._fault_over = asyncio.Event()
        self.window: Window | None = None

    async def act(self, plan: Plan) -> list[Check]:
        await asyncio.sleep(RATE_SECONDS)  # until the rates have left the idle time behind
        start = time.time()
        await asyncio.sleep(CALM_SHARE * self._seconds)
        playing = asyncio.create_task(self._campaign.act(plan))
        if self._during:  # the rest of a drill is the wait for its recovery, and for its alerts to end
            playing.add_done_callback(lambda _: self._fault_over.set())
            await self._fault_over.wait()
            playing.cancel()
        await asyncio.wait([playing])
        checks = [] if playing.cancelled() else playing.result()
        if self._during:  # a brief fault, such as a kill, needs some scrapes to show
            end = max(self._times["fault out"] - 1, self._times["fault in"] + RATE_SECONDS)
        else:
            end = max(time.time(), start + self._seconds)
        await asyncio.sleep(end - time.time())
        self.window = Window(start, end)
        return checks

    def _note(self, step: Step) -> None:
        self._times[step.what] = step.at
        self._print(step)
        if step.what == "fault out":
            self._fault_over.set()


@contextmanager
def exporters(stack: NativeStack, program: Path) -> Iterator[None]:
    """A Postgres exporter for each node, as under Compose. The native runtime has none."""
    ports = {node: stack.ports["edge"] + FIRST_EXPORTER_PORT + number for number, node in enumerate(NODES)}
    with ExitStack() as running:
        for node, port in ports.items():
            variables = {
                "DATA_SOURCE_URI": f"{HOST}:{stack.ports[node]}/postgres?sslmode=disable",
                "DATA_SOURCE_USER": "exporter",
                "DATA_SOURCE_PASS": passwords.password(stack.layout, "exporter"),
            }
            command = [str(program), "--collector.database_wraparound", f"--web.listen-address={HOST}:{port}"]
            process = running.enter_context(subprocess.Popen(command, env=variables, stderr=subprocess.DEVNULL))
            running.callback(process.terminate)
        targets = [{"targets": [f"{HOST}:{port}"], "labels": {"instance": node}} for node, port in ports.items()]
        job = {"job_name": "postgres", "scrape_interval": "30s", "static_configs": targets}
        with (stack.layout.config / "prometheus" / "prometheus.yml").open("a") as configuration:
            configuration.write(f"  - {json.dumps(job)}\n")
        os.kill(stack.pid("prometheus"), signal.SIGHUP)  # after a restart, the alerts of the start would linger
        yield


def main() -> None:
    parser = Parser(prog="python -m panels.screenshots", description=__doc__)
    parser.add_argument("drill", nargs="?", default="provider-down", help="(provider-down)")
    parser.add_argument("--during", action="store_true", help="end the pictures during the fault")
    parser.add_argument("--rate", type=positive, default=25.0, help="orders/s, well below what the host can do (25)")
    parser.add_argument(
        "--minutes", type=durations.positive_minutes, default=6.0, help="the least time shown; 30 %% are calm (6)"
    )
    parser.add_argument("--exporter", type=Path, help="the program postgres_exporter, for the panels that need it")
    parser.add_argument("--out", type=Path, default=CHECKOUT / "docs" / "dashboards", help="(docs/dashboards)")
    parser.add_argument("--stack", default="screenshots", help="its data is deleted afterwards (screenshots)")
    parser.set_defaults(id=None, seed="1")
    arguments = parser.parse_args()
    with sentences(), ExitStack() as running:
        chosen([arguments.drill])  # a wrong name is rejected before the stack starts
        if NativeStack(arguments.stack).exists:
            parser.error(f"there already is a stack {arguments.stack}: choose another name with --stack")
        stack = NativeStack(arguments.stack, base_port=free_base())
        running.callback(stack.down, volumes=True)
        stack.up()
        if arguments.exporter:
            running.enter_context(exporters(stack, arguments.exporter))
        subprocess.run([PYTHON, "-m", "quicksand.verify", "--stack", stack.name], check=True)  # for its tile
        target = Target.of(stack)
        incident = Incident(target, arguments)
        run_under_load(arguments, target, arguments.drill, incident.act)
        assert incident.window, "the load generator ended before the drill"
        draw(Prometheus(target.prometheus), incident.window, arguments.out, during=arguments.during)


def draw(prometheus: Prometheus, window: Window, out: Path, *, during: bool) -> None:
    if during:
        pictures.draw([pictures.collapsed(board) for board in boards()], prometheus, window, out)
    pictures.draw(boards(), prometheus, window, out / "open" if during else out)
    print(f"the pictures are in {out}")


if __name__ == "__main__":
    main()
