"""Runs `quicksand drill` on a new stack with the control room open, and records what a user would have seen."""

import asyncio
import math
import signal
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from pathlib import Path

import aiohttp

from campaign.recording import CUSTOMERS, FILE, Observations
from outside.waiting import eventually
from quicksand.base.checkout import PYTHON
from quicksand.clients.prometheus import RATE_SECONDS, SCRAPE_SECONDS, Prometheus, Window
from quicksand.load.runs import new_directory
from quicksand.metrics import tell
from quicksand.observe.boards import find
from quicksand.observe.preview import draw_all
from quicksand.runtimes.native import NativeStack
from web_pages.chromium import chromium
from web_pages.room import SENTENCE, Room

DRILL = Path(__file__).with_name("drill.py")
RATE = 3  # orders/s, which two slow cores carry beside the browser
SAMPLE_SECONDS = 60
VIOLATED = "InvariantViolated"
TILES = ("Server errors", "Availability")
OUR_JOBS = '{job=~"services|provider|pushgateway|load"}'
SERIES = 'max by (service) (max_over_time(scrape_samples_scraped{job="services"}[2h]))'
RECORD_HEADLINES = f"""
    window.headlines = [];
    setInterval(() => headlines.at(-1)?.[1] === {SENTENCE} || headlines.push([Date.now() / 1000, {SENTENCE}]), 500);
"""


async def record(stack: NativeStack, drills: Sequence[str], scratch: Path) -> Path:
    """Returns the run's directory. A drill that fails is recorded like any other."""
    directory, began, sizes = new_directory(None, "campaign"), time.time(), []
    async with chromium(scratch) as page, Room.opened(page, stack.url("edge")) as room:
        await room.without_animation()
        await page.run(RECORD_HEADLINES)
        async with _drilling(stack, drills, directory) as process:
            while process.returncode is None:
                sizes.append(await room.sizes(stack))
                with suppress(TimeoutError):
                    await asyncio.wait_for(process.wait(), SAMPLE_SECONDS)
        headlines, errors = await page.run("headlines"), [*map(str, page.complaints)]

    prometheus = Prometheus(stack.url("prometheus"))
    ended = time.time()
    window = Window(began, ended + RATE_SECONDS + SCRAPE_SECONDS)  # a rate shows a failure for so long
    await _scraped_until(prometheus, ended + SCRAPE_SECONDS)  # the result of `verify`
    minutes = math.ceil((ended - began) / 60)  # whole steps, or the last point may be older than that scrape
    empty = await asyncio.to_thread(draw_all, prometheus, minutes, directory / "dashboards")
    assert tell(stack.url("pushgateway"), {3: 1}, 0.1)  # as if an invariant were violated, which no drill may cause
    await _scraped_until(prometheus, window.end)
    emails = await eventually(lambda: _alert_emails(stack), lambda found: VIOLATED in str(found), seconds=120)
    observed = Observations(
        tiles={title: _tile(prometheus, title, window) for title in TILES},
        empty_panels=empty,
        label_values=_label_values(prometheus),
        series={one.labels["service"]: one.values[0] for one in prometheus.at(SERIES, time.time())},
        alert_emails=emails,
        headlines=headlines,
        page_errors=errors,
        room_sizes=sizes,
    )
    (directory / FILE).write_text(observed.model_dump_json())
    return directory


@asynccontextmanager
async def _drilling(stack: NativeStack, drills: Sequence[str], run: Path) -> AsyncIterator[asyncio.subprocess.Process]:
    options = ("--stack", stack.name, "--rate", str(RATE), "--id", run.name)
    process = await asyncio.create_subprocess_exec(PYTHON, DRILL, run / CUSTOMERS, "run", *options, *drills)
    try:
        yield process
    finally:
        if process.returncode is None:
            process.send_signal(signal.SIGINT)  # it undoes its fault
            await process.wait()


async def _scraped_until(prometheus: Prometheus, moment: float) -> None:
    async def last_scrape() -> float:
        return prometheus.at('timestamp(up{job="edge"})', time.time())[0].values[0]

    await eventually(last_scrape, lambda at: at >= moment, seconds=4 * RATE_SECONDS, poll_seconds=1)


def _tile(prometheus: Prometheus, title: str, window: Window) -> list[tuple[float, float]]:
    (query,) = find(title)[1].expressions.values()
    points = (point for line in prometheus.over(query, window) for point in zip(line.times, line.values, strict=True))
    return [(at, value) for at, value in points if math.isfinite(value)]


def _label_values(prometheus: Prometheus) -> dict[str, int]:
    values = defaultdict(set)
    for series in prometheus.at(OUR_JOBS, time.time()):
        for label, value in series.labels.items():
            values[label].add(value)
    return {label: len(found) for label, found in values.items()}


async def _alert_emails(stack: NativeStack) -> list[str]:
    url = f"{stack.url('mailsink')}/api/v1/search?query=to:on-call@quicksand.example&limit=1000"
    async with aiohttp.ClientSession() as session, session.get(url) as response:
        return [message["Subject"] for message in (await response.json())["messages"]]
