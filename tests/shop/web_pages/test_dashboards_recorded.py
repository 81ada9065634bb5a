"""The dashboards in a real browser, on a Prometheus that has a prepared week, and without a stack."""

import asyncio
import socket
import subprocess
import time
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest
import uvicorn

from outside.waiting import eventually
from quicksand.base.errors import StackError
from quicksand.clients.prometheus import Prometheus
from quicksand.control_room.app import create_app
from web_pages.test_dashboards import HEALTH, PHONE, SCREEN, shows

HOUR = 3600
ALERTS = {  # an alert's labels, and its component
    'alertname="BackendWithoutServer",severity="page",proxy="payment"': "payment",
    'alertname="QueueWithoutConsumer",severity="page",vhost="orders",queue="notification.p0"': "notification",
    'alertname="NoPrimary",severity="page",component="Postgres"': "Postgres",
    'alertname="TargetDown",severity="page",job="redis"': "redis",
    'alertname="OutboxStalled",severity="ticket",service="order"': "order",
}


@pytest.fixture(scope="module")
def now():
    return int(time.time()) // 5 * 5


def recorded(now):
    """Yield the samples: two stops of 20 s, one that lasts, and dependencies that nothing calls."""
    present = range(now - 600, now + 900, 5)
    for target, start in (("order", now - 2 * HOUR), ("payment", now - 72 * HOUR)):
        yield from (
            f'faults_active{{fault="stop",target="{target}"}} {int(at < 20)} {start + at}' for at in range(0, 30, 5)
        )
    steady = {
        'faults_active{fault="stop",target="redis"}': 1,
        'circuit_breaker_state{dependency="smtp",state="closed"}': 1,
        'circuit_breaker_state{dependency="provider",state="open"}': 1,
        'guarded_calls_total{dependency="provider",result="failed"}': 9,
        **{f'ALERTS{{alertstate="firing",{labels}}}': 1 for labels in ALERTS},
    }
    yield from (f"{series} {value} {at}" for series, value in steady.items() for at in present)


@pytest.fixture(scope="module")
async def prometheus(now, tmp_path_factory):
    directory = tmp_path_factory.mktemp("prometheus")
    (directory / "samples").write_text("\n".join([*recorded(now), "# EOF\n"]))
    (directory / "prometheus.yml").touch()
    backfill = ["promtool", "tsdb", "create-blocks-from", "openmetrics", "samples", "data"]
    await asyncio.to_thread(subprocess.run, backfill, cwd=directory, check=True)
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"
    options = ("--config.file=prometheus.yml", "--storage.tsdb.path=data", f"--web.listen-address={address}")
    process = await asyncio.create_subprocess_exec("prometheus", *options, cwd=directory)

    def is_ready():
        try:
            return Prometheus(f"http://{address}").at("faults_active", now)
        except StackError:
            return False

    try:
        await eventually(lambda: asyncio.to_thread(is_ready), bool)
        yield f"http://{address}"
    finally:
        process.terminate()
        await process.wait()


@pytest.fixture
async def url(prometheus):
    app = create_app(room := SimpleNamespace(places=SimpleNamespace(prometheus=prometheus)))
    app.state.room = room
    server = uvicorn.Server(uvicorn.Config(app, lifespan="off", log_config=None, ws="none"))
    with socket.create_server(("127.0.0.1", 0)) as listener:
        serving = asyncio.create_task(server.serve([listener]))
        yield f"http://127.0.0.1:{listener.getsockname()[1]}/dashboards"
        server.should_exit = True
        await serving


def texts(selector):
    return f"[...document.querySelectorAll({selector!r})].map((one) => one.textContent)"


def clock(at, form="%H:%M:%S"):
    return datetime.fromtimestamp(at, UTC).strftime(form)


async def test_each_alert_names_its_component_and_leads_to_its_runbook(page, url, keep):
    await page.screen(SCREEN)
    await page.open(url)
    await page.until(shows("[aria-label='Firing alerts'] text", "NoPrimary"))
    keep("alerts", await page.picture(SCREEN))
    cells = await page.run(texts("[aria-label='Firing alerts'] text:not(.title, .tick)"))
    shown = dict(zip(cells, cells[len(ALERTS) : 2 * len(ALERTS)], strict=False))
    assert shown == {labels.split('"')[1]: component for labels, component in ALERTS.items()}
    assert cells[len(ALERTS) - 1] == "OutboxStalled", "pages come first"
    await page.click("[aria-label='Firing alerts'] a[href*=NoPrimary]")
    await page.until(shows("h1", "NoPrimary"))


@pytest.mark.parametrize("hours", [24, 168])
async def test_a_fault_has_its_time_and_length_in_any_range(page, url, now, hours, keep):
    await page.screen(SCREEN)
    await page.open(f"{url}?minutes={60 * hours}")
    await page.until(shows("#faults b", "order"))
    keep(f"hours-{hours}", await page.picture(SCREEN))
    *earlier, stop, lasting = await page.run(texts("#faults b"))
    assert f"{clock(now - 2 * HOUR)}-" in stop
    assert stop.endswith(f"{clock(now - 2 * HOUR + 20)} (20 s)")
    assert "since" in lasting
    assert lasting.endswith(clock(now - 600))
    assert [clock(now - 72 * HOUR, "%b %d %H:%M:%S-") in each for each in earlier] == [True] * (hours > 72)


async def test_the_days_of_a_week_have_their_dates(page, url, now, keep):
    await page.screen(SCREEN)
    await page.open(f"{url}/d/overview?minutes=10080")
    await page.until(shows("#faults b", "order"))
    ticks = await page.run(texts("svg text.tick"))
    assert clock(now - 72 * HOUR, "%b %d") in ticks
    assert "00:00" not in ticks
    await page.screen(PHONE)
    await page.until(f"document.documentElement.scrollWidth <= {PHONE[0]}")


async def test_a_dependency_without_calls_is_neither_ok_nor_red(page, url):
    await page.open(url)
    await page.until(shows(HEALTH, "smtp"))
    assert await page.run(texts(f"{HEALTH} rect.state")) == ["no calls", "no calls"]


@pytest.mark.parametrize(
    ("address", "said"),
    [
        ("?minutes=0", "from 1 to 10080"),
        ("?minutes=1h", "from 1 to 10080"),
        ("/d/data?minutes=99999", "from 1 to 10080"),
        ("?viewPanel=x", "viewPanel must be"),
        ("/overview", "there is no page /dashboards/overview"),
        ("/d/data/<b>", "there is no page"),
    ],
)
async def test_a_wrong_address_is_a_page_that_leads_on(page, url, address, said):
    await page.open(url + address)
    await page.until(shows("#failure", said))
    await page.click(".tabs a")
    await page.until("document.querySelector('svg')")
