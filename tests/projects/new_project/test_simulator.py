"""The example of docs/how-to/simulators.md works in a project, as printed."""

import json
from functools import partial

import pytest

from docker_compose.live.conftest import have_images
from new_project.conftest import NAME
from new_project.test_stack import request
from outside import examples
from outside.checkout import python
from outside.project import made, quicksand, running
from quicksand.base.waiting import until

pytestmark = [pytest.mark.long, pytest.mark.servers]

WEBHOOKS, SIMULATORS = (examples.PAGE.with_name(name) for name in ("webhooks.md", "simulators.md"))
RECEIVED = "SELECT count(*) FROM inbox WHERE source = 'webhook:carrier'"


@pytest.mark.parametrize("runtime", ["native", "compose"])
def test_the_carrier_gets_the_effects_call_and_its_webhook_is_accepted(tmp_path, runtime):
    if runtime == "compose":
        have_images()
    project = made(tmp_path / f"{NAME}-carrier")
    quicksand(project, *(word.replace("order.", "booking.") for word in examples.command("quicksand new-service")[1:]))
    for example in examples.of_page(WEBHOOKS):
        if not example.file.startswith("tests/"):  # that test has the shop's events
            example.follow(project / "services" / "shipping")
    for example in examples.of_page(SIMULATORS):
        example.follow(project / "services")
    quicksand(project, "generate")
    python(project, "-m", "ruff", "check", "services/carrier")
    python(project, "-m", "ruff", "format", "--check", "services/carrier")
    on_stack = partial(quicksand, project, runtime=runtime)

    def received():
        return on_stack("admin", "primary", "-d", "shipments", "-Atc", RECEIVED).strip() == "1"

    with running(project, runtime):
        edge, token = json.loads(on_stack("env", "--json"))["EDGE_URL"], on_stack("token", "ann")
        headers = {
            "Authorization": f"Bearer {token.strip()}",
            "Idempotency-Key": "a",
            "Content-Type": "application/json",
        }
        assert request(edge, "POST", "/shipments", "{}", headers)[0] == 201
        assert until(received, 120), on_stack("logs", "carrier")
        on_stack("verify")
