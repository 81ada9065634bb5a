"""The runbooks' commands work in containers, and `doctor`, `logs --order` and `watch` see the stack there."""

import asyncio
from functools import partial
from pathlib import Path

import aiohttp
import pytest

from faults.load import Load
from faults.verdict import verify
from oncall import runbooks, typed
from outside.recording import RecordingShop
from outside.waiting import eventually
from quicksand.clients.history import record_fault
from quicksand.clients.prometheus import Prometheus
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.compose import ComposeStack

patiently = partial(eventually, seconds=runbooks.WELL_SECONDS, poll_seconds=2.0)


def shell(project: ComposeStack) -> dict[str, str]:
    """In it a bare `docker compose` means this project, on the images that it runs on."""
    return {**project.environment(), "COMPOSE_ENV_FILES": ",".join(map(str, project.image_set.files))}


@pytest.mark.long
async def test_an_alert_and_doctor_name_a_dropped_index_and_its_runbook_repairs_it(project: ComposeStack) -> None:
    run = partial(typed.run, project, environment=shell(project))
    named = "broken   order: its database lacks the index orders_deadline: "
    await asyncio.to_thread(project.sql, "DROP INDEX orders_deadline", "orders")

    async def firing() -> set[str]:
        alerts = await asyncio.to_thread(Prometheus(project.url("prometheus")).alerts)
        return {alert["labels"]["alertname"] for alert in alerts if alert["state"] == "firing"}

    await patiently(firing, lambda alerts: "IndexMissing" in alerts)
    first = (await patiently(lambda: run("quicksand doctor"), lambda done: done.said.startswith(named))).said
    inside = await run("docker compose run --rm tools doctor")
    statement = first.removeprefix(named).partition(" (docs/runbooks/IndexMissing.md)")[0]
    (repair,) = [command for command in typed.commands("IndexMissing") if "STATEMENT" in command]
    repaired = await run(repair, {"STATEMENT": statement})

    assert named in inside.said
    assert repaired.status == 0, repaired.said
    await patiently(lambda: run("quicksand doctor"), lambda done: named not in done.said)


@pytest.mark.long
async def test_an_alert_and_doctor_name_a_full_etcd_and_its_runbook_repairs_it(project: ComposeStack) -> None:
    run, prometheus = partial(typed.run, project, environment=shell(project)), Prometheus(project.url("prometheus"))
    named = "broken   etcd: is out of space"
    fill = "for _ in $(seq 200); do head -c 1M /dev/zero | etcdctl put ballast || break; done 2>&1"
    assert "database space exceeded" in (await run(f"docker compose exec -T etcd sh -c '{fill}'")).said

    async def paging() -> set[str]:
        alerts = await asyncio.to_thread(prometheus.alerts)
        return {alert["labels"]["alertname"] for alert in alerts if alert["labels"]["severity"] == "page"}

    await patiently(paging, lambda alerts: "EtcdSpaceLow" in alerts)
    assert (await run("quicksand doctor")).said.startswith(named)
    assert named in (await run("docker compose run --rm tools doctor")).said
    repaired = await run("\n".join(typed.commands("EtcdSpaceLow")))

    assert repaired.status == 0, repaired.said
    await patiently(lambda: run("quicksand doctor"), lambda done: done.status == 0 and "etcd" not in done.said)


@pytest.mark.long
async def test_every_command_works(project: ComposeStack, session: aiohttp.ClientSession, told: Path) -> None:
    shop = RecordingShop(session, project.url("edge"), Tokens.load(project.name))
    load = Load(shop, told, [await shop.stock_up()], "runbooks")
    await load.run(1, 1.0, {"tok_ok": 1})
    (order,) = load.accepted
    record_fault(told, "the runbooks restart services, and rebuild the standby")

    story = partial(typed.run, project, f"quicksand logs --order {order}")
    await patiently(story, lambda done: "handled notification.sent.v1" in done.said)
    assert "Missing indexes" in (await typed.run(project, "quicksand watch data --once")).said
    assert await runbooks.failures(project, order, shell(project)) == {}
    verdict = await verify(project.name, told, wait_seconds=runbooks.WELL_SECONDS)
    assert verdict.ok, str(verdict)
