"""When a drill's alerts have fired, the first screen of `doctor` leads to the fault."""

import re
from pathlib import Path

import yaml

from quicksand.clients.prometheus import SCRAPE_SECONDS
from quicksand.ops.doctor.__main__ import MAX_FINDINGS

EXPECTED = yaml.safe_load(Path(__file__).with_name("diagnoses.yml").read_text())
RECENT_SECONDS, OUTAGE_FAILURES = 15, 15


def screen(result):
    return "\n".join(
        f"{one.severity} {one.where}: {one.what} ({one.runbook})" for one in result.diagnosis[:MAX_FINDINGS]
    )


def test_it_names_the_fault(drill, result):
    assert re.search(EXPECTED[drill.name], screen(result), re.MULTILINE), screen(result)


def test_it_reports_an_outage_that_clients_saw(recording, drill, result):
    """Doctor reads Prometheus, whose last scrape may be one interval old. So failures after it prove no outage.

    Load shedding comes in waves, and doctor is right to call an outage over when successes have followed it.
    """
    scraped_at = result.fault_ended_at - SCRAPE_SECONDS
    failures = recording.failures(max(result.started_at, result.fault_ended_at - RECENT_SECONDS), scraped_at)
    lasts = recording.failures(scraped_at, result.fault_ended_at)
    if failures >= OUTAGE_FAILURES and lasts and not drill.stand_in:
        assert "broken requests" in screen(result)
