"""The dashboards show the failures that clients saw. The alerts reach somebody."""

import math

from chassis.runtime.pressure import waiting_share
from quicksand.clients.prometheus import RATE_SECONDS, SCRAPE_SECONDS
from quicksand.drill.declared import chosen
from quicksand.drill.recovery import POLL_SECONDS, USUAL_SECONDS
from quicksand.observe.preview import needs

LAG_SECONDS = RATE_SECONDS + SCRAPE_SECONDS  # for so long after a request a tile may count it
MEASURED_SECONDS = RATE_SECONDS - SCRAPE_SECONDS  # between the first and the last sample of a rate
SHARE_TOLERANCE = 0.1  # a tile's windows begin at scrapes, the client's at any second
PROBE_REQUESTS = USUAL_SECONDS / POLL_SECONDS  # for the order that the drill follows; the load's record lacks them
# Order has about 2,070 series. Nearly all exist from its start, 64 for each route, so the bound follows its routes.
MOST_LABEL_VALUES, MOST_SERIES = 50, 2200


def tile(recording, title, result):
    """Its values while it can show this drill. They may also show the end of the one before, or the next one."""
    points = recording.observed.tiles[title]
    return [value for at, value in points if result.started_at <= at < result.finished_at + LAG_SECONDS]


def lowest_availability(recording, start, end):
    """As clients saw it, in any window of a rate's length that begins between these times."""
    windows = ((at, at + MEASURED_SECONDS) for at in range(int(start), int(end) + 1))
    return min(1 - recording.failures(*window) / max(1, len(recording.statuses(*window))) for window in windows)


def test_the_overview_counts_the_failures_that_clients_saw(recording, result):
    own = result.started_at, result.finished_at
    around = result.started_at - LAG_SECONDS, result.finished_at + LAG_SECONDS
    # A client sends a request again when its connection is closed without a response, and the edge counts both.
    possible = recording.failures(*around) + 2 * recording.statuses(*around).count(0)
    counted = SCRAPE_SECONDS * sum(tile(recording, "Server errors", result))
    assert counted >= 0.9 * recording.failures(*own) - 1
    assert counted <= 1.1 * possible + (PROBE_REQUESTS if possible else 1)


def test_the_overview_shows_the_availability_that_clients_saw(recording, result):
    own = lowest_availability(recording, result.started_at, result.finished_at)
    around = lowest_availability(recording, result.started_at - LAG_SECONDS, result.finished_at + LAG_SECONDS)
    shown = min(tile(recording, "Availability", result))
    assert shown <= own + SHARE_TOLERANCE
    assert shown >= around - SHARE_TOLERANCE
    assert shown < 1 or not recording.failures(result.started_at, result.finished_at)


def test_no_panel_is_empty(recording):
    unavailable = {panel for panel, needed in needs().items() if "Postgres exporter" in needed}
    unavailable |= {"Services: Host pressure"} if math.isnan(waiting_share("cpu")) else set()
    assert set(recording.observed.empty_panels) <= unavailable


def test_the_number_of_series_is_bounded(recording):
    large = {label for label, count in recording.observed.label_values.items() if count > MOST_LABEL_VALUES}
    assert large == {"__name__"}
    assert 0 < max(recording.observed.series.values()) < MOST_SERIES


def test_the_drills_alerts_are_emailed_to_on_call(recording):
    """Not each of them: Alertmanager waits before a group's first email, and inhibits a cause's consequences."""
    declared = {name.split()[0] for drill in chosen(recording.results) for name in drill.alert_names}
    emailed = {subject.split()[1] for subject in recording.observed.alert_emails}
    assert declared & emailed or not declared
