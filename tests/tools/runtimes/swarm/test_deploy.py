"""Configs and secrets are named after what they hold: a change is a new one, and no change is none."""

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from quicksand.base import backup_settings, heartbeat
from quicksand.base.certificates import new_pair
from quicksand.base.checkout import CHECKOUT
from quicksand.base.passwords import FILES
from quicksand.base.shared_secrets import SHARED_SECRETS
from quicksand.runtimes.docker.preflight import ETCD, shared_file
from quicksand.runtimes.docker.production import make_secrets
from quicksand.runtimes.swarm import SwarmStack, broker_secrets, encryption
from quicksand.runtimes.swarm.__main__ import _deploy as deploy_on
from quicksand.runtimes.swarm.__main__ import check_node_labels, check_passwords, edge_port, require_production
from quicksand.runtimes.swarm.deploy import FILE, NAME_LENGTH, deploy, name_of, named
from quicksand.runtimes.swarm.handover import Handover
from quicksand.stack import StackError

STACK: dict[str, Any] = yaml.safe_load(FILE.read_text())
SECRETS = CHECKOUT / "infra" / "compose" / "secrets"
LONG = "a-long-name-of-a-stack"


@pytest.mark.parametrize("kind", ["configs", "secrets"])
def test_a_file_that_changes_gets_another_name(kind: str, tmp_path: Path) -> None:
    broker_secrets.write(SECRETS, tmp_path)
    places = {
        "${SECRETS}": str(SECRETS),
        "${RENDERED}": str(tmp_path),
        backup_settings.IN_COMPOSE: str(backup_settings.file()),
        heartbeat.IN_COMPOSE: str(CHECKOUT / heartbeat.DEFAULT),
        **{shared.in_compose: str(shared_file(shared)) for shared in SHARED_SECRETS},
    }
    names = {key: named(LONG, key, one["file"], places)["name"] for key, one in STACK[kind].items()}
    assert len(set(names.values())) == len(names)
    assert max(map(len, names.values())) <= NAME_LENGTH
    (tmp_path / "users.json").write_text("others")
    changed = {key: named(LONG, key, one["file"], places)["name"] for key, one in STACK[kind].items()}
    assert {key for key in names if names[key] != changed[key]} == ({"broker-users"} if kind == "secrets" else set())


def test_the_same_passwords_give_the_same_secrets(tmp_path: Path) -> None:
    for name in ("one", "two"):
        (tmp_path / name).mkdir()
        broker_secrets.write(SECRETS, tmp_path / name)
    for file in ("users.json", "cookie"):
        assert (tmp_path / "one" / file).read_text() == (tmp_path / "two" / file).read_text()


def test_machines_of_ones_own_run_in_production_only(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("ENVIRONMENT", raising=False)  # as in a shell that was opened to deploy once more
    with pytest.raises(StackError, match=r"ENVIRONMENT=development is for a host that only you can reach: export "):
        require_production()
    monkeypatch.setenv("ENVIRONMENT", "production")
    require_production()


def test_committed_secrets_are_refused_in_production_before_anything_is_built(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setenv("ENVIRONMENT", "production")
    monkeypatch.delenv("SECRETS", raising=False)
    monkeypatch.setattr("quicksand.runtimes.docker.engine.check_requirements", lambda: "an engine")
    monkeypatch.setattr("quicksand.runtimes.swarm.stack.OWNER", tmp_path / "stack")
    monkeypatch.setattr(SwarmStack, "check_requirements", lambda _: "")
    for bring_up in (lambda: deploy_on("shop", "registry.example", "", encrypted=False), SwarmStack("shop").up):
        with pytest.raises(StackError, match="is a development secret, and ENVIRONMENT=production"):
            bring_up()


@pytest.mark.parametrize("encrypted", [False, True])
def test_open_choices_are_listed_before_anything_is_built(monkeypatch, tmp_path, encrypted):
    make_secrets(tmp_path)
    monkeypatch.setenv("ENVIRONMENT", "production")
    monkeypatch.setenv("SECRETS", str(tmp_path))
    monkeypatch.setenv("QS_MAX_UNPAID_UNITS", "10")
    monkeypatch.setenv("ACCEPT_RISKS", "provider-simulator,mail-simulator,no-receiver,no-heartbeat")
    monkeypatch.setattr("quicksand.runtimes.docker.engine.check_requirements", lambda: "an engine")
    monkeypatch.setattr("quicksand.runtimes.docker.at", lambda _: lambda *words: "1 2 3" if "node" in words else "")
    monkeypatch.setattr("quicksand.runtimes.swarm.images.build", lambda *_: pytest.fail("it builds"))
    with pytest.raises(StackError, match="production has open choices") as refused:
        deploy_on("shop", "registry.example", "", encrypted=encrypted)
    listed = [line.split()[0] for line in str(refused.value).splitlines()[1:-1]]
    assert listed == ["local-backups:", *([] if encrypted else ["plain-text:"])]


@pytest.mark.parametrize(("labels", "missing"), [("", 1), ("1\n\n3", 2), ("2\n1\n<no value>", 3)])
def test_a_swarm_in_which_a_machine_has_no_number_is_refused(labels: str, missing: int) -> None:
    with pytest.raises(StackError, match=f"no Swarm node has the number {missing}"):
        check_node_labels(lambda *words: labels if "inspect" in words else "a b c")


def test_a_deploy_keeps_the_passwords_and_the_port_of_a_stack_that_runs(tmp_path: Path) -> None:
    used = name_of("shop", "postgres-order_app", (SECRETS / "postgres" / "order_app").read_bytes())

    def ask(*words: str) -> str:
        return {"shop_edge": "443\n", "shop_postgres-1": used}.get(words[-1], "shop_edge\nshop_postgres-1\n")

    make_secrets(tmp_path)
    check_passwords("shop", ask, SECRETS)
    check_passwords("new", ask, tmp_path)
    with pytest.raises(
        StackError, match=r"'shop' runs with a different postgres/order_app than .* docs/how-to/secrets.md"
    ):
        check_passwords("shop", ask, tmp_path)
    assert (edge_port("shop", ask), edge_port("new", ask)) == ("443", "")


def test_a_rotation_hands_over_every_secret_but_etcds_and_those_of_third_parties() -> None:
    readers = {name for name, one in STACK["services"].items() if "secrets" in one and not name.startswith("etcd-")}
    assert set(Handover("shop", (), SECRETS, newest=True).services) == readers - {"provider", "alertmanager"}
    known = {f"${{SECRETS}}/{place}" for place in (*FILES.values(), *ETCD)}
    known |= {f"${{RENDERED}}/{name}" for name in broker_secrets.rendered(SECRETS)}
    known.add(backup_settings.IN_COMPOSE)  # the keys of a bucket, which only its owner can rotate
    known |= {heartbeat.IN_COMPOSE, *(shared.in_compose for shared in SHARED_SECRETS)}
    assert {one["file"] for one in STACK["secrets"].values()} == known


def test_without_a_manager_nothing_is_built() -> None:
    def refuse(*_: str) -> str:
        raise StackError("this node is not a swarm manager")

    with pytest.raises(StackError, match=r"no Swarm manager responds .*: see docker swarm init"):
        check_node_labels(refuse)


def test_by_itself_nothing_is_encrypted() -> None:
    assert "EDGE_TLS_BIND" not in STACK["services"]["edge"]["environment"]
    assert [name for name, one in STACK["networks"].items() if "driver_opts" in one] == []


def test_with_a_certificate_the_only_port_speaks_tls_and_networks_are_encrypted_on_request(tmp_path: Path) -> None:
    key, certificate = new_pair("shop", ["shop.example"])
    file = tmp_path / encryption.CERTIFICATE
    file.parent.mkdir()
    file.write_text(certificate + key)
    given: list[str] = []

    def docker(*_: str, stdin: str, **__: object) -> str:
        given.append(stdin)
        return ""

    deploy(
        "shop",
        secrets=SECRETS,
        ports={},
        images={one["image"]: "any" for one in STACK["services"].values()},
        variables={},
        docker=docker,
        certificate=encryption.certificate(tmp_path),
        encrypted=True,
    )
    stack = yaml.safe_load(given[0])
    edge = stack["services"]["edge"]
    (port,), (secret,) = edge["ports"], edge["secrets"]
    assert edge["environment"]["EDGE_TLS_BIND"] == f"0.0.0.0:{port['target']}"
    assert edge["environment"]["EDGE_CERTIFICATE"] == f"/run/secrets/{secret['target']}"
    assert stack["secrets"][secret["source"]]["file"] == str(file)
    assert {str(one["driver_opts"]) for one in stack["networks"].values()} == {"{'encrypted': 'true'}"}


def test_a_certificate_that_haproxy_could_not_use_is_refused(tmp_path: Path) -> None:
    assert encryption.certificate(tmp_path) is None
    file = tmp_path / encryption.CERTIFICATE
    file.parent.mkdir()
    file.write_text(new_pair("shop", ["shop.example"])[1])
    with pytest.raises(StackError, match=r"certificate.pem cannot be used .*: it needs .* the private key"):
        encryption.certificate(tmp_path)


@pytest.mark.parametrize(("options", "wanted"), [("", True), ("", False), ('{"encrypted": ""}', False), ("{}", True)])
def test_networks_that_are_there_stay_as_they_are(
    options: str,
    wanted: bool,  # noqa: FBT001  a table's column
) -> None:
    def ask(*words: str) -> str:
        return options if "inspect" in words else "ingress\nshop_data\n" if options else "ingress\n"

    if options == "{}":
        with pytest.raises(StackError, match=r"the networks of 'shop' are not encrypted, .*: docker stack rm shop"):
            encryption.networks_are_encrypted("shop", ask, wanted=wanted)
    else:
        assert encryption.networks_are_encrypted("shop", ask, wanted=wanted) is (wanted or bool(options))


@pytest.mark.parametrize("length", range(1, 31))
def test_swarm_accepts_each_name_wherever_it_is_cut(length):
    names = [name_of("s" * length, key, b"") for key in (*STACK["configs"], *STACK["secrets"])]
    assert [name for name in names if not re.fullmatch(r"[a-zA-Z0-9][\w.-]{0,62}[a-zA-Z0-9]", name)] == []
