"""infra/swarm/stack.yml is docker-compose.yml in Swarm's terms, and nothing is lost on the way unnoticed."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from quicksand.base.checkout import CHECKOUT
from quicksand.base.compose_files import merged
from quicksand.base.services import SERVICES
from quicksand.dev.generate.swarm import STACK as PATH
from quicksand.runtimes.swarm import SwarmStack
from quicksand.runtimes.swarm.clusters import CLUSTERS, MEMBERS
from quicksand.runtimes.swarm.translate import is_job, service
from quicksand.stack import StackError

Row = dict[str, Any]

COMPOSE = merged()
FILE = CHECKOUT / PATH
STACK: Row = yaml.safe_load(FILE.read_text())
UNASKED = {name for name, one in COMPOSE["services"].items() if "profiles" not in one}
ALONE = {"etcd", "rabbitmq"}  # there are three of each instead


def test_every_service_of_compose_is_there_but_the_first_job_and_what_serves_its_host() -> None:
    assert UNASKED - ALONE - {"secrets", "localhost"} <= set(STACK["services"])


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_each_member_of_a_cluster_has_its_machine_and_its_volume(cluster: str) -> None:
    for member in MEMBERS:
        one = STACK["services"][f"{cluster}-{member}"]
        assert one["hostname"] == f"{cluster}-{member}"
        assert one["deploy"]["placement"]["constraints"] == [f"node.labels.quicksand == {member}"]
        assert f"{cluster}-{member}-data" in {volume.get("source") for volume in one["volumes"]}


def test_whoever_has_a_volume_stays_where_it_is() -> None:
    kept = {name for name, one in STACK["services"].items() if any("source" in each for each in one.get("volumes", []))}
    assert kept == {
        name for name, one in STACK["services"].items() if "constraints" in one["deploy"].get("placement", {})
    }


def test_services_run_twice_and_edges_everywhere() -> None:
    for name in SERVICES:
        deploy = STACK["services"][name]["deploy"]
        assert 2 <= deploy["replicas"] <= 2 * deploy["placement"]["max_replicas_per_node"], name
        assert deploy["replicas"] > deploy["placement"]["max_replicas_per_node"], name
        assert STACK["services"][name]["deploy"]["update_config"]["order"] == "start-first", name
    assert STACK["services"]["edge"]["deploy"]["mode"] == "global"


def test_a_health_check_has_time_to_start_on_a_busy_node():
    checks = [one["healthcheck"] for one in STACK["services"].values() if "test" in one.get("healthcheck", {})]
    assert min(int(check["timeout"].removesuffix("s")) for check in checks) >= 4 + 10  # the probe waits 4 s itself


def test_only_the_edge_has_a_port() -> None:
    assert [name for name, one in STACK["services"].items() if "ports" in one] == ["edge"]


def test_etcd_hears_only_who_has_its_key() -> None:
    for member in MEMBERS:
        settings = STACK["services"][f"etcd-{member}"]["environment"]
        for kind in ("", "PEER_"):
            assert settings[f"ETCD_{kind}CLIENT_CERT_AUTH"] == "true"
        assert {url[:8] for name, url in settings.items() if "_LISTEN_" in name} == {"https://"}
    for name, one in STACK["services"].items():
        if "etcd-key" in {secret["source"] for secret in one.get("secrets", [])}:
            assert name.startswith(("etcd-", "postgres-")), name


def test_postgres_nodes_reach_each_other_before_any_is_ready() -> None:
    """An empty node waits for all others, and Swarm's DNS omits a task until its health check passes."""
    for member in MEMBERS:
        node = STACK["services"][f"postgres-{member}"]
        assert node["healthcheck"] == {"disable": True}
        assert node["environment"]["POSTGRES_PEERS"] == "postgres-1:8009,postgres-2:8009,postgres-3:8009"


def test_containers_may_as_little_as_under_compose() -> None:
    for name, one in STACK["services"].items():
        assert int(one["user"].partition(":")[0]) > 0, name
        assert one["read_only"], name
        assert one["cap_drop"] == ["ALL"], name
        assert set(one["deploy"]["resources"]["limits"]) == {"cpus", "memory", "pids"}, name


def test_a_secret_is_its_users_alone() -> None:
    for name, one in STACK["services"].items():
        for secret in one.get("secrets", []):
            assert secret["uid"] == one["user"].partition(":")[0], name
            assert secret["mode"] == 0o400, name


def test_nothing_is_mounted_twice() -> None:
    for name, one in STACK["services"].items():
        targets = [each["target"] for kind in ("volumes", "configs") for each in one.get(kind, [])]
        assert len(set(targets)) == len(targets), name


def test_there_is_no_virtual_address_as_not_every_kernel_has_them() -> None:
    assert {one["deploy"]["endpoint_mode"] for one in STACK["services"].values()} == {"dnsrr"}


def test_jobs_end_and_others_do_not() -> None:
    ending = {name for name, one in STACK["services"].items() if one["deploy"]["restart_policy"]["condition"] != "any"}
    jobs = {name for name in UNASKED if is_job(COMPOSE["services"][name])}
    assert ending == jobs - {"secrets"} | {"volumes"}


def test_what_compose_learns_somebody_has_to_think_of() -> None:
    with pytest.raises(KeyError, match="what Swarm makes of gpus"):
        service("order", COMPOSE["services"]["order"] | {"gpus": "all"}, {})


def test_the_lab_belongs_to_one_stack_and_another_neither_ends_nor_replaces_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def ended() -> None:
        pytest.fail("the lab of another stack was ended")

    monkeypatch.setattr("quicksand.runtimes.swarm.stack.OWNER", tmp_path / "stack")
    monkeypatch.setattr("quicksand.runtimes.swarm.lab.MACHINES", ())
    monkeypatch.setattr("quicksand.runtimes.swarm.lab.down", ended)
    assert not SwarmStack("mine").exists
    (tmp_path / "stack").write_text("mine")
    assert SwarmStack("mine").exists
    assert not SwarmStack("another").exists
    SwarmStack("another").down(volumes=True)
    with pytest.raises(StackError, match="the lab has the data of 'mine'"):
        SwarmStack("another").up()
