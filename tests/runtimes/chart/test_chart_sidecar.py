"""The chart of a project whose last service is a sidecar."""

import shutil
from dataclasses import replace

import pytest
import yaml

from outside import chart
from quicksand.base.services import SERVICES

NAME = [*SERVICES][-1]
DECLARED = {"QS_DATABASE_HOSTS": "application.example:5432", "QS_DATABASE_TLS": "true", "QS_DATABASE_CA_FILE": "ca.crt"}


@pytest.fixture(autouse=True)
def _with_sidecar(tmp_path, monkeypatch):
    monkeypatch.setattr(chart, "CHART", shutil.copytree(chart.CHART, tmp_path / "chart"))
    file = chart.CHART / "files" / "project.yaml"
    project = yaml.safe_load(file.read_text())
    project["services"][NAME]["env"] |= DECLARED
    project["services"][NAME]["overriding"] = replace(SERVICES[NAME], sidecar=True).overriding
    file.write_text(yaml.dump(project))


def environment(pod):
    return {one["name"]: one["value"] for one in pod["spec"]["containers"][0]["env"]}


def test_the_other_services_database_settings_do_not_reach_a_sidecar():
    objects = chart.render(
        "postgres.enabled=false,postgres.hosts={ours.example:5432},service.env.QS_DATABASE_CA_FILE=/certificates/ca.pem"
    )
    for pod in (objects["Deployment", NAME]["spec"]["template"], objects["PodTemplate", f"migrate-{NAME}"]["template"]):
        assert DECLARED.items() <= environment(pod).items()


def test_beside_the_bundled_postgres_the_tools_get_its_settings_and_certificates():
    objects = chart.render(f"services.{NAME}.env.QS_DATABASE_CA_FILE=/certificates/ca.pem,certificatesSecret=mine")
    expected = DECLARED | {"QS_DATABASE_CA_FILE": "/certificates/ca.pem"}
    for pod in (objects["Deployment", "room"]["spec"]["template"], objects["PodTemplate", "tools"]["template"]):
        assert {name: environment(pod)[f"{NAME.upper()}_{name}"] for name in expected} == expected
        assert "/certificates" in [each["mountPath"] for each in pod["spec"]["containers"][0]["volumeMounts"]]
        assert "mine" in [each["secret"]["secretName"] for each in pod["spec"]["volumes"] if "secret" in each]
