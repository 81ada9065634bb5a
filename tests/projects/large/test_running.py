"""The starter project grows to twelve services, on the native runtime and with its data."""

import os
from collections.abc import Iterator
from pathlib import Path

import aiohttp
import pytest

from large.growth import NAMES, grow
from outside.checkout import python
from outside.project import made, quicksand
from quicksand.base.ports import HOST, STEP, free_base
from web_pages.chromium import Page
from web_pages.conftest import Keep, keep, page  # noqa: F401  fixtures
from web_pages.test_map import CLASHES, SIZES

pytestmark = pytest.mark.long

SERVICES = NAMES[:12]
DEMO = f"""
async def play(demo):
    user = demo.user()
    booking = await user.post("/bookings", {{"slot": "suite", "timeout_seconds": 3600}})
    for service in {SERVICES[2:]}:
        await user.until(f"/{{service}}s/steps/{{booking['id']}}", service=service)
    await demo.show(booking["id"])
"""


@pytest.fixture(scope="module")
def port() -> int:
    """The first of 200 free ports."""
    base = free_base()
    while (following := free_base(base + STEP)) != base + STEP:
        base = following
    return base


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory, port: int) -> Iterator[Path]:
    project = made(tmp_path_factory.mktemp("large") / f"{os.environ.get('TEST_STACK', 'tests')}-resort")
    try:
        quicksand(project, "up", "--base-port", str(port))
        grow(project, len(SERVICES))
        quicksand(project, "generate")
        print(quicksand(project, "up"))
        yield project
    finally:
        quicksand(project, "down", "--volumes")


def test_a_saga_passes_all_services_and_verify_is_green(project: Path) -> None:
    (project / "loadtest/scenarios/demo.py").write_text(DEMO)
    history = quicksand(project, "demo")
    for event in ("slot.held", "booking.confirmed", *(f"{name}.done" for name in SERVICES[2:])):
        assert event in history
    print(quicksand(project, "verify", "--wait", "120"))


@pytest.mark.parametrize("node", ["primary", "standby"])
def test_the_existing_cluster_has_got_more_connections(project: Path, node: str) -> None:
    assert "1040" in quicksand(project, "admin", node, "-c", "SHOW max_connections").split()


def test_the_block_of_ports_has_grown(project: Path) -> None:
    assert python(project, "-c", "from quicksand.base.ports import BLOCK; print(BLOCK)") == "200\n"


async def test_the_edge_serves_the_whole_openapi_document(project: Path, port: int) -> None:
    url, headers = f"http://{HOST}:{port}/openapi.json", {"Origin": "http://localhost:3000"}
    async with aiohttp.request("GET", url, headers=headers) as response:
        assert await response.read() == (project / "infra/edge/pages/openapi.json").read_bytes()


@pytest.mark.usefixtures("project")
async def test_the_pages_show_every_operation_and_service(port: int, page: Page, keep: Keep) -> None:  # noqa: F811  fixtures
    await page.screen(SIZES["wide"])
    await page.open(f"http://{HOST}:{port}/docs")
    await page.until("document.querySelectorAll('#operations details').length > 180")
    await page.open(f"http://{HOST}:{port}/")
    await page.until(f"document.querySelectorAll('#map .mark.ready').length === {len(SERVICES)}")
    keep("map-twelve", await page.picture(SIZES["wide"], whole=True))
    assert await page.run(CLASHES) == []
