"""Before an upgrade changes anything, hooks check and announce the contracts, and bind the new subscriptions."""

import subprocess

import pytest
import yaml

from outside.chart import helm, render, run
from quicksand.base.services import SERVICES


def hooks(*values):
    text = run(*helm("template", "mine", "--is-upgrade", values=values))
    jobs = (one for one in yaml.load_all(text, yaml.CSafeLoader) if one and one["kind"] == "Job")
    return {one["metadata"]["name"]: one for one in jobs if "annotations" in one["metadata"]}


def test_the_contracts_of_all_services_are_checked_before_a_subscription_begins():
    found = {name: one["metadata"]["annotations"] for name, one in hooks().items()}
    assert {one["helm.sh/hook"] for one in found.values()} == {"pre-upgrade"}
    weights = {name: one["helm.sh/hook-weight"] for name, one in found.items()}
    assert weights == {f"contracts-{name}": "0" for name in SERVICES} | {"subscriptions": "1"}
    assert not weights.keys() & {name for _, name in render()}


@pytest.mark.parametrize("downtime", ["true", "false"])
def test_a_hook_needs_nothing_that_the_upgrade_creates(downtime):
    for job in hooks(f"migrations.allowDowntime={downtime}").values():
        pod = job["spec"]["template"]["spec"]
        assert not pod.keys() & {"serviceAccountName", "initContainers"}
        [source] = (each for volume in pod["volumes"] for each in volume.get("projected", {}).get("sources", ()))
        assert source["secret"]["optional"]


@pytest.mark.parametrize(("status", "passes"), [(0, True), (1, True), (3, False)])
def test_only_a_breaking_change_stops_the_upgrade(status, passes):
    [container] = hooks("migrations.accept={a.v1,b.v1}")["contracts-order"]["spec"]["template"]["spec"]["containers"]
    assert {"name": "ACCEPT_CONTRACTS", "value": "a.v1,b.v1"} in container["env"]
    *shell, script = container["command"]
    done = subprocess.run([*shell, f"python() {{ return {status}; }}\n{script}"], check=False)
    assert (done.returncode == 0) == passes
