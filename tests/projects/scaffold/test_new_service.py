"""A new service is a folder: everything that has to know of it finds it there, or has it after `make generate`.

The service is that of docs/how-to/services.md, with all examples of the page.
"""

import json
import re
import tomllib
from collections.abc import Iterator
from pathlib import Path

import pytest

from outside import examples
from outside.checkout import copied, python, run
from quicksand.base.checkout import CHECKOUT
from quicksand.base.compose_files import below, merged
from quicksand.base.errors import DeclarationError
from quicksand.base.services import read

ORDER = CHECKOUT / "services" / "order" / "service.toml"
DECLARED = {  # instead of what the template says
    "depends_on = []": 'depends_on = ["mail"]',
    "replicas = 1": "replicas = 2",
    "256m": "128m",
    "cpus = 1.0": "cpus = 0.5",
    "[environment]": """[environment]
QS_LABELS_URL = "http://{edge}/labels"
QS_CARRIER_URL = "http://{host}:9000"
QS_LOG_LEVEL = "error"
[environment.native]
QS_LOG_LEVEL = "debug"
[environment.swarm]
QS_CARRIER_URL = "https://carrier.example"
""",
}
# What reads the declarations when it runs, asked for what it makes of them.
READERS = """
import json
from quicksand.clients import broker, database
from quicksand.runtimes.docker import containers, images
from quicksand.runtimes.native import edge, monitoring, services
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
plan = Plan(base_port=9000)
print(json.dumps({
    "environment": services.environment(Layout.of("unit"), plan, "shipping-2"),
    "backend": edge.backend(plan, "shipping"),
    "targets": monitoring.targets(plan)["services"],
    "database": database.DATABASES["shipping"],
    "hears": "shipping" in broker.subscriptions()["order"]["order.confirmed.v1"],
    "job": "migrate-shipping" in containers.JOBS,
    "image": "shipping" in images.BUILT,
}))
"""


@pytest.fixture(scope="module")
def copy(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """A copy of this checkout with one more service, whose declaration was changed, after `make generate`."""
    with copied(tmp_path_factory.mktemp("new")) as checkout:
        python(checkout, "-m", *examples.command("quicksand new-service"))
        for example in examples.of_page():
            example.follow(checkout / "services" / "shipping")
        declaration = checkout / "services" / "shipping" / "service.toml"
        declaration.write_text(changed(declaration.read_text()))
        python(checkout, "-m", "quicksand.dev.generate")
        yield checkout


def changed(text: str) -> str:
    """The declaration with other values."""
    for line, other in DECLARED.items():
        assert line in text
        text = text.replace(line, other)
    return text


def test_compose_runs_it_with_all_that_it_declares(copy: Path) -> None:
    document = merged(below(copy))
    service = document["services"]["shipping"]
    assert service["environment"]["QS_LABELS_URL"] == "http://edge:8080/labels"
    assert service["environment"]["QS_CARRIER_URL"] == "http://host.docker.internal:9000"
    assert service["environment"]["QS_LOG_LEVEL"] == "error"
    assert service["environment"]["QS_BROKER_HOST"] == "rabbitmq"
    assert {"broker", "data", "edge", "mail"} <= set(service["networks"])
    assert (service["scale"], service["mem_limit"], service["cpus"]) == (2, "128m", 0.5)
    assert {"migrate-shipping", "topology", "mail"} == set(service["depends_on"])
    assert "shipping" in document["services"]["edge"]["environment"]["EDGE_SERVICES"]


def test_every_server_knows_its_users_and_their_passwords(copy: Path) -> None:
    document = merged(below(copy))
    own = {"postgres-shipping_app", "postgres-shipping_owner", "rabbitmq-shipping", "redis-shipping"}
    for name in own:
        file = copy / document["secrets"][name]["file"].replace("${SECRETS}", "infra/compose/secrets")
        assert file.read_text() == f"dev-only-{name.replace('_', '-')}\n"
    seen = {
        name: own & {secret["source"] for secret in document["services"][name]["secrets"]}
        for name in ("secrets", "postgres-1", "redis", "shipping", "migrate-shipping", "order")
    }
    assert seen == {
        "secrets": own,
        "postgres-1": {"postgres-shipping_app", "postgres-shipping_owner"},
        "redis": {"redis-shipping"},
        "shipping": own - {"postgres-shipping_owner"},
        "migrate-shipping": {"postgres-shipping_owner"},
        "order": set(),
    }
    definitions = json.loads((copy / "infra" / "rabbitmq" / "definitions.json").read_text())
    assert ("shipping", "shipments") in {(row["user"], row["vhost"]) for row in definitions["permissions"]}


def test_whoever_has_a_file_of_its_own_is_told(copy: Path) -> None:
    told = {
        "infra/edge/haproxy.cfg": "str(shipping) if { path /shipments } || { path_beg /shipments/ }",
        "infra/edge/compose.cfg": "backend shipping from service",
        "infra/postgres/pg_hba.conf": "host    shipments      shipping_app ",
        "infra/postgres/services.sql": "\\set service shipping\n\\set database shipments\n",
        "infra/prometheus/compose.yml": "names: [order, payment, notification, shipping]",
        "infra/prometheus/rules/alerts.yml": "order|payment|notification|shipping",
        "infra/swarm/stack.yml": "\n  migrate-shipping:\n",
        "grafana/dashboards/services.json": "order|payment|notification|shipping",
        "docs/asyncapi.json": "shipping.consumes.order.confirmed.v1",
        "pyproject.toml": '"services/shipping"',
    }
    assert [name for name, words in told.items() if words not in (copy / name).read_text()] == []


def test_whoever_reads_the_declarations_needs_nothing_else(copy: Path) -> None:
    found = json.loads(python(copy, "-c", READERS))
    assert (found["environment"]["QS_HTTP_PORT"], found["environment"]["QS_LABELS_URL"]) == (
        "9062",
        "http://127.0.0.1:9000/labels",
    )
    assert found["environment"]["QS_CARRIER_URL"] == "http://127.0.0.1:9000"
    assert found["environment"]["QS_LOG_LEVEL"] == "debug"
    assert "server shipping 127.0.0.1:9060 check port 9061" in found["backend"]
    assert {"service": "shipping", "instance": "shipping"} in [target["labels"] for target in found["targets"]]
    assert found["database"] == "shipments"
    assert found["hears"]
    assert found["job"]
    assert found["image"]


@pytest.mark.parametrize(
    ("change", "sentence"),
    [
        (("shipments", "orders"), "2 services declare the same vhost, orders"),
        (("port_offset = 60", "port_offset = 20"), "2 services declare the same port_offset, 20"),
        (('["/shipments"]', '["/orders"]'), "2 services declare the same path, /orders"),
        (("cpus", "cpu"), "service.toml: cpu, cpus is missing or unknown"),
        (("= 60", "= sixty"), "service.toml is not valid TOML"),
        (("= 60", "= 50"), "port_offset must be one of 20, 30"),
        (("environment.native", "environment.docker"), r"\[environment.docker\] is no runtime: choose one of native"),
        (("{host}", "{localhost}"), "QS_CARRIER_URL must be a text in quotes, which may name {host}, {edge}"),
        (('"debug"', "3"), "QS_LOG_LEVEL must be a text in quotes"),
    ],
)
def test_a_declaration_that_cannot_be_is_one_sentence(
    copy: Path, tmp_path: Path, change: tuple[str, str], sentence: str
) -> None:
    shipping = (copy / "services" / "shipping" / "service.toml").read_text()
    assert change[0] in shipping
    for name, text in (("order", ORDER.read_text()), ("shipping", shipping.replace(*change))):
        (tmp_path / name).mkdir()
        (tmp_path / name / "service.toml").write_text(text)
    with pytest.raises(DeclarationError, match=sentence):
        read(tmp_path)


def test_it_passes_the_checks_of_all_code(copy: Path) -> None:
    python(copy, "-m", "ruff", "check", ".")
    python(copy, "-m", "ruff", "format", "--check", ".")
    python(copy, "-m", "mypy", "--cache-dir", str(CHECKOUT / ".mypy_cache"), "services/shipping")
    rules = ("tests/repository/test_structure.py", "tests/tools/observe/test_generated.py", "tests/tools/topology")
    python(copy, "-m", "pytest", "-q", "-m", "not servers", *rules)


def test_its_own_tests_and_those_of_the_page_pass(copy: Path) -> None:
    assert "7 passed" in python(copy, "-m", "pytest", "-q", "services/shipping")


@pytest.mark.long
@pytest.mark.parametrize(
    "options",
    [
        (),
        ("EFFECT=bank",),
        ("LISTENS_TO=order.confirmed", "EMITS=points.granted"),
        ("LISTENS_TO=payment.captured,order.cancelled,notification.sent", "EMITS=request.sent", "EFFECT=bank"),
        ("LISTENS_TO=payment.voided,order.placed", "EMITS=order.refused", "NAMES=news,news", "EFFECT=press"),
    ],
    ids=" ".join,
)
def test_other_words_and_events_make_a_service_that_works(tmp_path: Path, options: tuple[str, ...]) -> None:
    with copied(tmp_path) as checkout:
        run(checkout, "make", "new-service", "NAME=loyalty", *options)
        python(checkout, "-m", "mypy", "--cache-dir", str(CHECKOUT / ".mypy_cache"), "services/loyalty")
        python(checkout, "-m", "pytest", "-q", "services/loyalty")


def test_it_is_made_like_the_real_ones(copy: Path) -> None:
    """The template is a simpler payment service: what both have is the same, so neither can change alone."""
    real, made = (copy / "services" / name for name in ("payment", "shipping"))
    assert [*dependencies(made), "stripe"] == dependencies(real)
    of_the_page = {example.file.removeprefix("shipping/") for example in examples.of_page() if example.is_new}
    assert names(made) - names(real) - of_the_page == {"client.py", ".copier-answers.yml"}
    own = parts(made / "shipping/app.py")
    assert own
    assert own == [part for part in parts(real / "quicksand_payment/engine.py") if part in own]
    assert comments(made) == comments(real)


def dependencies(service: Path) -> list[str]:
    return tomllib.loads((service / "pyproject.toml").read_text())["project"]["dependencies"]


def names(service: Path) -> set[str]:
    """Its files and those of its engine, without the package's name and the tests."""
    files = (path.relative_to(service) for path in service.rglob("*") if path.is_file() and "tests" not in path.parts)
    return {re.sub(rf"^(quicksand_)?{service.name}/(core/)?", "", str(path)) for path in files}


def parts(module: Path) -> list[str]:
    """What it puts together."""
    return re.findall(r"^ +([A-Z]\w+)\(", module.read_text(), re.MULTILINE)


def comments(service: Path) -> list[str]:
    """What its declaration says about the fields, in the words for every service."""
    text = (service / "service.toml").read_text().replace(service.name, "..").partition("[environment]")[0]
    return re.findall(r"^(?!test_with_roles|engine).*?# (.*)", text, re.MULTILINE)  # only one of them has each field
