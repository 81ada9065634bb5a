"""services/payment/stripe.compose.yml, as `docker compose config` reads it."""

import json
from pathlib import Path

from docker_compose.conftest import compose_config
from quicksand.base.compose_files import ROOT

FILES = ("--profile", "tools", "-f", ROOT, "-f", "services/payment/stripe.compose.yml")


def test_each_container_gets_its_own_key_and_a_way_to_the_internet(tmp_path: Path) -> None:
    done = compose_config(*FILES, STRIPE_SECRETS=str(tmp_path))
    assert done.returncode == 0, done.stderr
    config = json.loads(done.stdout)
    payment, tools = config["services"]["payment"], config["services"]["tools"]

    def keys(service: dict) -> dict[str, str]:
        files = {Path(each["target"]).name: config["secrets"][each["source"]]["file"] for each in service["secrets"]}
        return {name: Path(file).name for name, file in files.items() if Path(file).parent == tmp_path}

    assert payment["environment"]["QS_PROVIDER"] == "stripe"
    assert keys(payment) == {"stripe_api_key": "api_key", "webhook_secret": "webhook_secret"}
    assert payment["environment"].get("QS_WEBHOOK_SECRET") is None  # it would override the file
    assert keys(tools) == {Path(tools["environment"]["STRIPE_LEDGER_KEY_FILE"]).name: "ledger_key"}
    for service in (payment, tools):
        assert not all(config["networks"][name].get("internal") for name in service["networks"])


def test_without_the_directory_it_says_what_to_set() -> None:
    done = compose_config(*FILES)
    assert done.returncode != 0
    assert "STRIPE_SECRETS" in done.stderr
