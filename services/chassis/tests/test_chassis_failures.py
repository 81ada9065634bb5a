"""An instance is faulty when its requests keep failing, and not because of one bad request."""

from collections.abc import AsyncIterator
from functools import partial

import aiohttp
import pytest
from chassis_shop import served
from fastapi import APIRouter
from prometheus_client import REGISTRY
from sqlalchemy import text
from structlog.testing import capture_logs

from chassis.data import Database
from chassis.http import ProblemError, failures, part
from chassis.http.admission import Admission
from chassis.runtime import Shared, ejection
from chassis.runtime.health import Health
from chassis.service.service import Storage

STATEMENTS = {"good": "SELECT 1", "bug": "SELECT 1 / 0", "systemic": "SELECT gen_random_uuid() = CAST('x' AS text)"}
ONE_OF_TWO = {ejection.HEADER: "UP; address=127.0.0.1; weight=1/2"}
FAULTS = {"bug": "requests", "systemic": "http"}


class Instance:
    def __init__(self, http: aiohttp.ClientSession, port: int, internal_port: int) -> None:
        self.http, self.port, self.internal_port, self.now = http, port, internal_port, 0.0

    async def ask(self, *kinds: str, route: str = "one", key: str = "") -> list[int]:
        statuses = []
        for kind in kinds:
            url = f"http://127.0.0.1:{self.port}/{route}/{kind}"
            async with self.http.post(url, headers={"Idempotency-Key": key} if key else {}) as response:
                statuses.append(response.status)
        return statuses

    async def ejected_for(self) -> list[str]:
        async with self.http.get(f"http://127.0.0.1:{self.internal_port}/readyz", headers=ONE_OF_TWO) as response:
            missing = (await response.json())["missing"]
            assert response.status == (503 if missing else 200)
            return missing


@pytest.fixture
async def instance(lone: Database, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Instance]:
    async def run(kind: str) -> None:
        if kind.isdigit():
            raise ProblemError(int(kind), "rejected")
        async with lone.query("primary") as query:
            await query.execute(text(STATEMENTS[kind]))

    router, shared, health = APIRouter(), Shared(), Health("127.0.0.1", 0)
    for route in ("one", "other"):
        router.post(f"/{route}/{{kind}}")(run)
    for each in (lone, health, Admission()):
        shared.put(each)
    Storage("any").join(shared)
    monkeypatch.setattr(part, "Failures", partial(failures.Failures, clock=lambda: made.now))
    api = part.create_api(shared, [router])
    async with served(api) as port, served(health._app) as internal_port, aiohttp.ClientSession() as http:
        made = Instance(http, port, internal_port)
        yield made
    made.now += failures.FAULT_SECONDS
    lone.faults["http"].end()


def shown() -> float | None:
    return REGISTRY.get_sample_value("http_route_failing", {"route": "/one/{kind}", "method": "POST"})


@pytest.mark.parametrize(("kind", "status"), [("bug", 500), ("systemic", 503)])
async def test_bad_requests_among_good_ones_are_logged_and_change_nothing(
    instance: Instance, kind: str, status: int
) -> None:
    with capture_logs() as lines:
        assert await instance.ask(*([kind] * 4 + ["good"]) * 2) == ([status] * 4 + [200]) * 2
    assert await instance.ejected_for() == []
    assert [line["event"] for line in lines if line.get("exc_info")] == ["a request failed"] * 8


@pytest.mark.parametrize("kind", FAULTS)
async def test_five_failures_in_a_row_on_one_route_eject_the_instance(instance: Instance, kind: str) -> None:
    await instance.ask(kind, kind, "422", kind, "503", kind)
    await instance.ask("good", route="other")
    assert await instance.ejected_for() == []
    await instance.ask(kind)
    assert await instance.ejected_for() == [FAULTS[kind]]
    assert bool(shown()) == (kind == "bug")
    assert REGISTRY.get_sample_value("systemic_fault", {"activity": "http", "cause": "schema"}) == (kind == "systemic")


@pytest.mark.parametrize("kind", FAULTS)
async def test_retries_of_one_command_count_once(instance: Instance, kind: str) -> None:
    await instance.ask(*[kind] * 6, key="same")
    assert await instance.ejected_for() == []


async def test_failures_that_are_far_apart_do_not_add_up(instance: Instance) -> None:
    await instance.ask(*["bug"] * 4)
    instance.now += failures.RECENT_SECONDS + 1
    await instance.ask(*["bug"] * 4)
    assert await instance.ejected_for() == []


async def test_an_ejected_instance_is_tried_again_and_its_first_response_decides(instance: Instance) -> None:
    await instance.ask(*["bug"] * 5)
    for kinds, missing in ((["bug"], ["requests"]), (["good", "bug"], [])):
        instance.now += failures.FAULT_SECONDS
        assert (await instance.ejected_for(), shown()) == ([], 0)
        await instance.ask(*kinds)
        assert await instance.ejected_for() == missing
