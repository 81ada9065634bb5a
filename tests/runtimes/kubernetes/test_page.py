"""The commands of docs/how-to/kubernetes.md, typed into a shell."""

import os
import re
import subprocess

import pytest
import yaml

from kubernetes.conftest import NAME
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.ports import free_base
from quicksand.runtimes import docker
from quicksand.runtimes.kubernetes import images, lab
from quicksand.runtimes.kubernetes.cluster import Cluster

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(3600),
    pytest.mark.usefixtures("cluster"),
    pytest.mark.phase("no_stack"),  # two releases do not fit on two cores
]

PAGE = (CHECKOUT / "docs" / "how-to" / "kubernetes.md").read_text()
RELEASE = f"{NAME}-page"  # in place of `shop`, which may be the reader's own


def commands(heading):
    """The lines of the section's shell blocks."""
    section = PAGE.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    text = "".join(re.findall(r"^```sh\n(.*?)^```", section, re.MULTILINE | re.DOTALL))
    assert text, f"the page has no commands under '{heading}'"
    return re.sub(r"\bshop\b(?!\.yaml)", RELEASE, text).replace("\\\n", "").splitlines()


def select(heading, *phrases):
    """For each phrase, the one command of the section that contains it."""
    matches = {phrase: [line for line in commands(heading) if phrase in line] for phrase in phrases}
    assert all(len(lines) == 1 for lines in matches.values()), matches
    return [line for (line,) in matches.values()]


@pytest.fixture
def shell(tmp_path):
    """Runs a line, and returns its output. `~` is `tmp_path`, and the lab is kubectl's context."""
    path = [PYTHON.parent, lab.program("kubectl").parent, lab.program("helm").parent, os.environ["PATH"]]
    variables = {"PATH": os.pathsep.join(map(str, path)), "KUBECONFIG": str(lab.KUBECONFIG), "NO_PROXY": "*"}
    variables |= {"STACK": RELEASE, "BASE_PORT": str(free_base())}

    def run(line):
        command = ["bash", "-eo", "pipefail", "-c", line.replace("~", str(tmp_path))]
        done = subprocess.run(
            command, cwd=CHECKOUT, env=os.environ | variables, capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, f"{line}\n{done.stdout}{done.stderr}"
        return done.stdout

    yield run
    variables |= {"QUICKSAND_CONTEXT": lab.CONTEXT, "QUICKSAND_NAMESPACE": RELEASE}
    run(f"quicksand lab up && quicksand down --volumes --confirm {RELEASE}")
    run(f"kubectl delete namespace {RELEASE} --ignore-not-found")


def test_try_it_in_the_lab(shell):
    lines = commands("Try it in the lab")
    lines.remove("quicksand lab down")  # the fixture `cluster` does that

    # The load test's verdict includes the latency SLOs, which depend on the host's speed.
    output = {line.split()[1]: shell(f"{line} || true" if line == "quicksand load" else line) for line in lines}

    assert all(node in output["status"] for node in lab.NODES)
    assert "every invariant holds" in output["load"]
    assert "every invariant holds" in output["verify"]


def test_install_with_helm(shell, tmp_path):
    """The lab's own way of loading images stands in for the build and for kind."""
    install, test, forward = select("Install with Helm", "helm install", "helm test", "port-forward")
    values = _load_images(["1.0.0"]) | {"image": {"prefix": f"{NAME}-", "tag": "1.0.0"}}
    (tmp_path / "images.yaml").write_text(yaml.safe_dump(values))

    shell(f"{install} --values ~/images.yaml")

    assert "every invariant holds" in shell(test)
    port = free_base()
    forward = forward.partition("#")[0].replace("8080", f"{port}:8080")
    page = f"curl --fail --silent --retry 30 --retry-connrefused --retry-delay 1 http://127.0.0.1:{port}/products"
    assert "price" in shell(f"{forward} > /dev/null & trap 'kill $!' EXIT; {page}")


def test_from_production_secrets_to_the_uninstall(shell, tmp_path):
    lines = commands("Production")
    install, test = select("Production", "helm install", "helm test")
    for line in lines[: lines.index(install)]:
        shell(line)
    _fill_in(tmp_path / "shop.yaml")
    shell(install)
    assert "Succeeded" in shell(test)

    upgrade, rollback = select("Upgrade and rollback", "helm upgrade", "helm rollback")
    image = f"kubectl --namespace {RELEASE} get deployment order --output jsonpath='{{..image}}'"
    shell(upgrade)
    assert shell(image).endswith(":2.0.0")
    shell(rollback)
    assert shell(image).endswith(":1.0.0")

    export, *operations = select("Backups, restore and secret rotation", "export", "backup", "failover", "rotate")
    named = export.replace("my-cluster", lab.CONTEXT).partition("#")[0]
    for line in operations:  # test_upheavals.py restores
        shell(f"{named}; {line}")
    assert "Succeeded" in shell(test)

    for line in commands("Uninstall"):
        shell(line)
    assert not shell(f"kubectl --namespace {RELEASE} get persistentvolumeclaims --output name")


def _load_images(tags):
    """Returns the values that name the third-party images."""
    built = images.provide(NAME, Cluster(lab.CONTEXT, RELEASE), "", print)
    versions = {f"{NAME}-{name}:{tag}": f"{NAME}-{name}" for name in images.BUILT for tag in tags}
    for version, image in versions.items():
        docker.run("tag", image, version)
    lab.load_images([*versions], print)
    docker.run("image", "rm", "--no-prune", *versions)
    return built


def _fill_in(file):
    """With bundled servers and simulators, because the lab has no others. As few of everything as can fail over."""
    values = yaml.safe_load(file.read_text())
    built = _load_images(["1.0.0", "2.0.0"])
    for line in ("redis", "simulators", "pod", "prometheusOperator"):
        del values[line]
    values |= {"postgres": {"members": 2}, "rabbitmq": {"members": 1}, "service": {"minReplicas": 1}}
    values["image"] = {"prefix": f"{NAME}-", "tag": "1.0.0", "tags": {"postgres": "1.0.0"}}
    values["images"] = built["images"]
    values["edge"] = {"replicas": 1, "trustedProxies": [str(lab.POD_NETWORK)]}
    values["acceptRisks"] = ["provider-simulator", "mail-simulator", "unlimited-reservations", "local-backups"]
    values["ingress"]["host"] = "shop.example"
    file.write_text(yaml.safe_dump(values))
