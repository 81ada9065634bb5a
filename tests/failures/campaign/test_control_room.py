"""The control room, open during all drills, shows each of them and stays small."""

import re

from quicksand.clients.prometheus import SCRAPE_SECONDS
from web_pages.room import MOST_SERVER_MB

GENERAL = re.compile(r"Everything works|\d+ alerts? |Catching up|Orders are slow")
MOST_PAGE_MB = 10


def test_its_headline_names_a_fault(recording, result):
    end = result.finished_at + SCRAPE_SECONDS
    headlines = [text for at, text in recording.observed.headlines if result.started_at <= at < end]
    assert [text for text in headlines if not GENERAL.match(text)], headlines


def test_the_page_has_no_error(recording):
    assert recording.observed.page_errors == []


def test_its_memory_is_bounded(recording):
    assert max(sizes["server MB"] for sizes in recording.observed.room_sizes) < MOST_SERVER_MB
    assert max(sizes["page MB"] for sizes in recording.observed.room_sizes) < MOST_PAGE_MB
