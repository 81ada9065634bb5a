"""A production stack of the last release is upgraded as the manual says, while customers order."""

import json
import os
import re
from concurrent.futures import ThreadPoolExecutor
from threading import Event
from uuid import uuid4

import pytest

from outside.checkout import run
from production.host import NAME, host_of, printed
from production.test_checklist import request, risks, wait
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.docker import containers
from released.project import check_out

RELEASE = "9b4beed9"
BUILD_PYTHON = """. infra/offline/images.env
DOCKER_BUILDKIT=1 docker build --network=host --target=python --tag="$IMAGE_PYTHON" infra/offline"""
ORDER = {"items": [{"sku": "concert", "quantity": 1}], "payment_token": "tok_ok", "email": "guest@shop.example"}


@pytest.fixture
def host(tmp_path):
    """The release's own checklist, as far as a stack on the simulators needs it."""
    check_out(clone := tmp_path / "quicksand", RELEASE)
    with host_of(clone) as host:
        if os.environ["IMAGE_SET"] != "official":  # today's offline set has a newer Python
            host.shell(BUILD_PYTHON)
        host.steps(re.search(r"(?s)```sh\n(.*?)```", (clone / "docs/how-to/production.md").read_text())[1])
        host.shell("quicksand up")
        product = {"name": "Concert", "price_cents": 2500, "stocked": 10_000}
        admin = host.shell("quicksand token owner --scope admin").strip()
        assert api(host, "PUT", "/products/concert", admin, product).status in {200, 201}
        yield host


@pytest.mark.timeout(1800)
def test_a_production_stack_of_the_last_release_upgrades_while_it_serves(host):
    token, done = host.shell("quicksand token guest").strip(), Event()
    today = run(CHECKOUT, "git", "rev-parse", "HEAD").strip()
    check_out_today, up = re.sub(r"v\d\S+", today, printed("upgrading.md", "sh")).splitlines()
    before = starts()

    with ThreadPoolExecutor() as pool:
        ordering = pool.submit(keep_ordering, host, token, done)
        try:
            host.shell(check_out_today)
            assert not host.shell("git diff --name-only --diff-filter=U")
            said = host.shell(up, status=1)
            assert {"provider-simulator", "mail-simulator", "local-backups"} <= risks(said)
            assert starts() == before
            host.append(".env", re.search("ACCEPT_RISKS=.*", said)[0])
            host.shell(up)
        finally:
            done.set()

    assert starts()["order"] != before["order"]
    for order in ordering.result():
        wait(lambda order=order: json.loads(api(host, "GET", order, token).text)["status"] == "confirmed")
    host.steps("quicksand backup\ndocker compose run --rm tools verify")


def keep_ordering(host, token, done):
    """The addresses of the orders. Each request is accepted at its first try."""
    orders = []
    while not done.wait(2):
        accepted = api(host, "POST", "/orders", token, ORDER)
        assert accepted.status == 202, accepted.text
        orders.append(accepted.headers["Location"])
    assert orders
    return orders


def starts():
    return {name: one.started for name, one in containers.of(NAME).items() if name != containers.LOCALHOST}


def api(host, method, path, token, body=None):
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json", "Idempotency-Key": uuid4().hex}
    return request("http", host.ports["EDGE_PORT"], path, method, body=body and json.dumps(body), headers=headers)
