"""While orders flow: an alert names the incident, `doctor` names its cause first, and the runbook repairs it."""

import asyncio
import re
import time
from functools import partial

import pytest

from faults.system import System
from oncall import typed
from oncall.incidents import INCIDENTS, Incident
from outside.waiting import eventually
from quicksand.clients.prometheus import Prometheus

ALERT_SECONDS = 300.0
RUNBOOK = re.compile(r"\(docs/runbooks/(\w+)\.md\)$")
PARKED = (
    "sum(increase(messages_parked_total[{seconds:.0f}s])) > 0 or max_over_time(parked_messages[{seconds:.0f}s]) > 0"
)
MISLEADING = "NoSynchronousStandby"  # its runbook restarts a node, which none of these incidents needs

patiently = partial(eventually, seconds=ALERT_SECONDS, poll_seconds=1.0)


@pytest.mark.parametrize("incident", INCIDENTS, ids=lambda incident: incident.name)
async def test_it_is_named_and_repaired_and_nothing_is_parked_or_lost(incident: Incident, system: System) -> None:
    stack, prometheus = system.stack, Prometheus(system.stack.url("prometheus"))
    doctor = partial(typed.run, stack, "quicksand doctor")

    async def firing() -> dict[str, str]:
        """The alerts, each with its link."""
        alerts = [each for each in await asyncio.to_thread(prometheus.alerts) if each["state"] == "firing"]
        return {each["labels"]["alertname"]: each["annotations"]["runbook_url"] for each in alerts}

    async def notified() -> set[str]:
        """The alerts that Alertmanager has, and does not hold back."""
        async with system.session.get(f"{stack.url('alertmanager')}/api/v2/alerts?inhibited=false") as response:
            return {each["labels"]["alertname"] for each in await response.json()}

    await patiently(firing, lambda alerts: not {incident.alert, MISLEADING} & {*alerts})
    await patiently(doctor, lambda done: done.status == 0)
    began = time.time()

    async with system.ordering(5), incident.cause(stack) as placeholders:
        caused = time.time()
        alerts = await patiently(firing, lambda alerts: incident.alert in alerts)
        print(f"\n{incident.name}: {incident.alert} after {time.time() - caused:.0f} s")
        diagnosis = await doctor()
        print(diagnosis.said)
        first = diagnosis.said.partition("\n")[0]
        (runbook,) = RUNBOOK.findall(first)
        await patiently(notified, lambda alerts: incident.alert in alerts)
        await asyncio.to_thread(incident.manual, stack)
        repair = "\n".join(command for command in typed.commands(runbook) if incident.repair in command)
        assert repair
        repaired = await typed.run(stack, repair, placeholders)
        assert repaired.status == 0, repaired.said
        await patiently(doctor, lambda done: done.status == 0)  # before the cause tidies up after itself

    assert incident.named in first
    assert diagnosis.status in (1, 2)  # 2 where a lock keeps it from the orders, too
    assert MISLEADING not in alerts
    async with system.session.get(alerts[incident.alert]) as page:
        assert f'id="{incident.alert}"' in await page.text()
    await system.verified()
    assert prometheus.at(PARKED.format(seconds=time.time() - began), time.time()) == []
