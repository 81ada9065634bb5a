"""A service that is taken out of this repository stands on its own: installed from its locks, tested, started."""

import asyncio
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from functools import reduce
from operator import getitem
from pathlib import Path

import pytest

from chassis.messaging.events import Envelope, read
from chassis.service.metrics import VERSION
from outside.checkout import run
from outside.waiting import eventually
from payment.events import CONTRACT
from quicksand.base.checkout import CHECKOUT
from quicksand.base.compose_files import below, merged, texts
from quicksand.base.plain_yaml import dump
from quicksand.base.services import SERVICES
from quicksand.dev.scaffold import dependency, documents, pruned
from quicksand.runtimes.native import NativeStack
from quicksand.stack import probes
from quicksand.topology.contracts import load
from simulator.testing import free_port

PACKAGES = ("simulator", "payment")
TESTS = "services/payment/tests"


@pytest.fixture(scope="module")
def repository(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Payment's own."""
    destination = tmp_path_factory.mktemp("exported") / "payment"
    run(CHECKOUT, "make", "export-service", "NAME=payment", f"DEST={destination}")
    return destination


@pytest.fixture(scope="module")
def python(repository: Path) -> str:
    """An environment with what its locks name, the wheel of the chassis, and nothing of this checkout."""
    uv = (sys.executable, "-m", "uv", "--quiet")
    locks = ("-r", "services/payment/requirements.txt", "-r", "requirements-test.txt")
    run(repository, *uv, "venv", "--python", sys.executable, ".venv")
    run(repository, *uv, "pip", "install", "--python", ".venv", "--no-deps", "--require-hashes", *locks)
    run(repository, *uv, "pip", "install", "--python", ".venv", "--no-deps", *map(str, repository.glob("wheels/*.whl")))
    return str(repository / ".venv" / "bin" / "python")


def test_everything_that_its_containers_need_is_there(repository: Path) -> None:
    document, written = merged(below(repository)), "".join(texts(below(repository)).values())
    text = dump(document)
    assert {"payment", "provider", "rabbitmq", "postgres-1", "postgres-2", "redis"} < set(document["services"])
    assert not {"order", "notification", "edge", "prometheus"} & set(document["services"])
    variables = dict(line.split("=", 1) for line in (repository / ".env").read_text().splitlines() if "=" in line)
    assert set(re.findall(r"\$\{(\w+)\}", written)) - set(variables) == {"COMPOSE_PROJECT_NAME"}

    files = {*re.findall(r"(?<!\w)\./([^:\"]+):", text), *re.findall(r"(?:dockerfile|env_file): ([\w./-]+)", text)}
    files |= {f"infra/compose/secrets/{file}" for file in re.findall(r"\$\{SECRETS\}/([\w./-]+)", text)}
    files |= {path for dockerfile in repository.rglob("Dockerfile") for path in copied(dockerfile)}
    files = {path for path in files if "[" not in path}  # such a pattern copies a file only if it exists
    assert len(files) > 30
    assert [path for path in sorted(files) if not list(repository.glob(path))] == []


def test_who_mounts_the_topologys_code_has_what_that_imports(repository: Path) -> None:
    for name, one in merged(below(repository))["services"].items():
        mounted = str(one.get("volumes"))
        assert (":/infra/quicksand/topology:" in mounted) == ("secret_files.py" in mounted), name


def copied(dockerfile: Path) -> Iterator[str]:
    """What an image takes from the repository; some have the service's name in it."""
    lines = re.findall(r"^COPY (?!--)(.+) \S+$", dockerfile.read_text().replace("\\\n", " "), re.MULTILINE)
    for service in ("payment", "provider"):
        yield from (path for line in lines for path in line.replace("${SERVICE}", service).split())


@pytest.mark.parametrize("name", SERVICES)
def test_the_compose_files_of_every_service_can_be_read(name: str, tmp_path: Path) -> None:
    shutil.copytree(CHECKOUT / "infra" / "compose", tmp_path / "infra" / "compose")
    pruned.write_compose({}, name, tmp_path)
    services = merged(below(tmp_path))["services"]
    assert {name, *SERVICES[name].depends_on} <= set(services)
    assert len(list(tmp_path.glob("services/*"))) == len(SERVICES[name].depends_on)


def test_it_knows_no_other_service(repository: Path) -> None:
    others = {name for name in SERVICES if name != "payment"}
    secrets = {path.name.partition("_")[0] for path in (repository / "infra" / "compose" / "secrets").rglob("*")}
    assert secrets & others == set()
    assert (repository / "infra" / "postgres" / "services.sql").read_text().count("\\set service") == 1


def test_it_depends_on_the_chassis_and_has_no_copy_of_it(repository: Path) -> None:
    project = tomllib.loads((repository / "services" / "payment" / "pyproject.toml").read_text())["project"]
    chassis = f"quicksand-chassis[service,cache,tracing] @ {dependency.address()}"
    assert project["dependencies"] == [chassis, "stripe"]
    assert [file.name for file in (repository / "wheels").iterdir()] == [
        f"quicksand_chassis-{VERSION}-py3-none-any.whl"
    ]
    assert not (repository / "services" / "chassis").exists()


def test_it_has_the_documents_of_its_own_routes_and_events(repository: Path) -> None:
    assert "/payments" in json.loads((repository / "docs" / "openapi.json").read_text())["paths"]
    text = (repository / "docs" / "asyncapi.json").read_text()
    events = json.loads(text)
    assert {*events["channels"]} == {*CONTRACT.homes, *(event.type for event in CONTRACT.publishes)}
    for reference in re.findall(r'"\$ref": "#/(.+)"', text):
        assert reduce(getitem, reference.split("/"), events)


@pytest.mark.parametrize("name", SERVICES)
def test_each_sample_is_an_event_as_its_publisher_sends_it(name: str) -> None:
    published = {event.type: (contract.service, event) for contract in load() for event in contract.publishes}
    files = documents.files(name)
    for type_ in documents.consumed(name):
        source, event = published[type_]
        envelope = Envelope.parse(files[f"samples/{type_}.json"])
        assert (envelope.source, read(envelope, event).type) == (source, type_)
    assert "$id" in documents.shown_at(name)


@pytest.mark.long
def test_its_tests_pass_there(repository: Path, python: str, database_address: str) -> None:
    some = (f"{TESTS}/test_payment_transitions.py", f"{TESTS}/test_payment_settlement.py", "-k", "pair or refused")
    variables = {"TEST_DATABASE_URL": database_address, "PYTHONDONTWRITEBYTECODE": ""}
    said = run(repository, python, "-m", "pytest", "-q", *some, variables=variables)
    assert re.search(r"^\d+ passed", said, re.MULTILINE)


@pytest.fixture
def started(repository: Path, python: str, stack: NativeStack) -> Iterator[int]:
    """It, beside the stack's own instances; its internal port."""
    ports = {"QS_HTTP_PORT": str(free_port()), "QS_INTERNAL_PORT": str(internal := free_port())}
    code = os.pathsep.join(str(repository / "services" / package) for package in PACKAGES)
    variables = {**stack.variables("payment"), **ports, "PYTHONPATH": code, "PATH": os.environ["PATH"]}
    with subprocess.Popen([python, "-m", "payment"], cwd=repository, env=variables) as process:
        yield internal
        process.send_signal(signal.SIGTERM)
        assert process.wait() == 0


async def test_it_starts_there(started: int) -> None:
    async def ready() -> bool:
        return await asyncio.to_thread(probes.http_ok, started, "/readyz")

    await eventually(ready, bool)


def test_the_chassis_says_which_version_it_is_and_what_is_new_in_it() -> None:
    chassis = CHECKOUT / "services" / "chassis"
    version = tomllib.loads((chassis / "pyproject.toml").read_text())["project"]["version"]
    assert re.findall(r"^## (.+)$", (chassis / "CHANGELOG.md").read_text(), re.MULTILINE)[0] == version == VERSION
