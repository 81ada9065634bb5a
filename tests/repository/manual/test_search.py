"""The manual's site builds without a broken link, and its search answers an engineer's questions."""

import json
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
import yaml

from outside.checkout import run
from quicksand.base.checkout import CHECKOUT
from web_pages.chromium import chromium

QUESTIONS = yaml.safe_load(Path(__file__).with_name("questions.yml").read_text())
TYPE = """{{
  const box = document.querySelector('.md-search__input');
  box.focus();
  box.value = {};
  box.dispatchEvent(new KeyboardEvent('keyup'));
}}"""
RESULTS = "[...document.querySelectorAll('.md-search-result__item > a:first-child')].map((link) => link.pathname)"


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    directory = tmp_path_factory.mktemp("site")
    run(CHECKOUT, "infra/manual/build", "--site-dir", str(directory))
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=directory)) as server:
        Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


@pytest.fixture(scope="module")
async def page(site, tmp_path_factory):
    async with chromium(tmp_path_factory.mktemp("browser")) as page:
        await page.screen((1400, 900))
        await page.open(site)
        await page.until("document.querySelector('.md-search-result__meta')?.textContent.includes('Type to start')")
        yield page


@pytest.mark.parametrize("question", QUESTIONS)
async def test_the_answer_is_among_the_first_three_results(page, question):
    await page.run(TYPE.format('""'))
    await page.until(f"!{RESULTS}.length")
    await page.run(TYPE.format(json.dumps(question)))
    await page.until(f"{RESULTS}.length")
    first = (await page.run(RESULTS))[:3]
    assert any(path.endswith(f"/{name}.html") for path in first for name in QUESTIONS[question]), first


async def test_the_site_loads_nothing_from_other_hosts(page, site):
    assert [url for url in page.asked if not url.startswith((site, "data:"))] == []
