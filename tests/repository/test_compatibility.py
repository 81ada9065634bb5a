"""What would break a program written against a release is named, each kind of it, and nothing else is."""

import shutil
from pathlib import Path
from pkgutil import resolve_name

import pytest

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.contracts.schema import Schema
from quicksand.dev.compatibility import commands, release
from quicksand.dev.compatibility.__main__ import breaks, compare, unexpected_results
from quicksand.dev.compatibility.schemas import request_breaks, response_breaks

LEFT_OUT = ("tests", "__pycache__", "*.png", "node_modules", "runs")
# A file, what stands in it, what somebody makes of that, and what is said of it.
CHANGES = (
    ("services/chassis/chassis/http/__init__.py", "import anonymous,", "import anonymous as public,", ()),
    (
        "services/chassis/chassis/http/__init__.py",
        '"anonymous",',
        '"public",',
        ("chassis.http: anonymous: Public object was removed",),
    ),
    (
        "services/chassis/chassis/messaging/publishing/outbox.py",
        "event: Event)",
        "event: Event, reason: str)",
        ("chassis.messaging: emit(reason): Parameter was added as required",),
    ),
    (
        "docs/openapi/order.json",
        "/orders/{order_id}/cancel",
        "/orders/{order_id}/stop",
        ("POST /orders/{order_id}/cancel: the route is gone",),
    ),
    (
        "docs/openapi/order.json",
        '"payment_token"',
        '"card"',
        ("POST /orders: body.payment_token is gone", "POST /orders: body.card is required"),
    ),
    (
        "docs/openapi/payment.json",
        '"reason"',
        '"why"',
        ("GET /payments: 200.payments[].reason is gone",),
    ),
    ("infra/quicksand/clients/command.py", '["CANNOT", ', "[", ()),  # the name still imports
    ("infra/quicksand/cli/commands.py", "MISTAKE", "ERROR", ("quicksand.cli.commands.MISTAKE is gone",)),
    (
        "infra/quicksand/stack/stack.py",
        "def fitness(",
        "def fit(",
        (
            "quicksand.stack: Stack.fitness: Public object was removed",
            *(
                f"quicksand.runtimes: {name}Stack.fitness: Public object was removed"
                for name in ("Compose", "Native", "Swarm")
            ),
        ),
    ),
    (  # only the manual names this class
        "infra/quicksand/drill/recovery.py",
        "def completed(",
        "def ended(",
        ("quicksand.drill: Recovery.completed: Public object was removed",),
    ),
    ("infra/quicksand/stack/stack.py", "*args: str", "*words: str", ()),
    ("infra/quicksand/ops/backup/restore.py", "def in_place(", "def over(", ()),  # neither exported nor in the manual
    ("infra/make/aliases.mk", "\ndoctor:", "\nphysician:", ("make doctor: is gone",)),
    ("infra/quicksand/cli/commands.toml", "\nchaos =", "\nhavoc =", ("quicksand chaos: is gone",)),
    (
        "infra/quicksand/cli/commands.toml",
        '"quicksand.ops.doctor", impact = "none", container = true',
        '"quicksand.ops.doctor", impact = "none", needs = ["Linux"]',
        ("quicksand doctor: needs Linux", "docker compose run tools doctor: is gone"),
    ),
    (  # `load verdict`, in the same module, still has an option of this name
        "infra/quicksand/load/__main__.py",
        'runs.add_argument("--stack"',
        'runs.add_argument("--on"',
        ("quicksand load: --stack is gone",),
    ),
    ("infra/make/aliases.mk", "PROFILE", "KIND", ("make .. PROFILE=: is gone",)),
    (
        "infra/quicksand/verify/__main__.py",
        '"--told"',
        '"--heard"',
        ("python -m quicksand.verify: --told is gone", "quicksand verify: --told is gone"),
    ),
    (
        "services/order/order/settings.py",
        "order_ttl_seconds",
        "order_life_seconds",
        ("order: the setting QS_ORDER_TTL_SECONDS is gone",),
    ),
    ("infra/compose/servers.yml", ":6379", ":6380", ("docker-compose.yml: redis has no port ${REDIS_PORT}:6379",)),
    (
        "infra/compose/monitoring.yml",
        "\n  tempo-data:",
        "\n  traces:",
        ("docker-compose.yml: volume tempo-data is gone",),
    ),
    (
        "infra/compose/monitoring.yml",
        "\n  redis-exporter:\n",
        "\n  redis-meter:\n",
        ("docker-compose.yml: service redis-exporter is gone",),
    ),
    (
        "docs/reference/metrics.md",
        "`bulkhead_waiting` | gauge",
        "`bulkhead_waiting` | counter",
        ("metric bulkhead_waiting is a counter, not a gauge",),
    ),
    (
        "docs/reference/metrics.md",
        "`vhost`, `purpose` | 1 while",
        "`vhost` | 1 while",
        ("metric broker_connected has no label purpose",),
    ),
)


@pytest.fixture
def copy(tmp_path: Path) -> Path:
    """What this checkout offers."""
    for name in release.OFFERED:
        source = CHECKOUT / name
        if source.is_dir():
            shutil.copytree(source, tmp_path / name, ignore=shutil.ignore_patterns(*LEFT_OUT))
        else:
            shutil.copy(source, tmp_path / name)
    return tmp_path


@pytest.mark.slow
def test_each_kind_of_break_is_named_and_nothing_else(copy: Path) -> None:
    for name, before, after, _ in CHANGES:
        text = (copy / name).read_text()
        assert before in text, (name, before)
        (copy / name).write_text(text.replace(before, after))

    assert sorted(breaks(CHECKOUT, copy)) == sorted(sentence for *_, said in CHANGES for sentence in said)


@pytest.mark.slow
def test_a_command_and_an_option_of_a_release_without_a_tag_are_guarded(copy: Path) -> None:
    for name, before, after in (
        ("infra/quicksand/cli/commands.toml", "\nchaos =", "\nhavoc ="),
        ("infra/quicksand/ops/lifecycle.py", '"--volumes"', '"--data"'),
    ):
        (copy / name).write_text((copy / name).read_text().replace(before, after))
    listed = release.find("3ba0b57")
    assert listed in release.RELEASES

    found = compare([listed._replace(without=("chassis", "commands", "configuration", "contracts", "tools"))], copy)

    assert {"quicksand chaos: is gone", "quicksand down: --volumes is gone"} <= {*found["3ba0b57"]}


@pytest.mark.parametrize(
    "name", ["clients.command:CANNOT", "cli.commands:MISTAKE", "cli.commands:MORE", "stack:Stack.fitness"]
)
def test_a_name_that_a_release_has_exported_can_be_imported(name: str) -> None:
    assert resolve_name(f"quicksand.{name}") is not None


def test_a_correction_counts_for_its_release_and_earlier_ones_only() -> None:
    first, second, third = (each.name for each in release.RELEASES[:3])
    found = {first: ["a"], second: ["a"], third: ["a"]}
    assert [*unexpected_results(found, {second: {"a": "why", "b": "why"}, "v0": {}})] == [
        "corrections.yml names v0, which is not in releases.toml",
        f"is no break of {second}, remove it from corrections.yml: b",
        f"breaks {third}: a",
    ]


def test_a_release_that_the_clone_does_not_have_is_named(tmp_path: Path) -> None:
    with pytest.raises(StackError, match=r"v0\.0\.0"):
        release.unpack("v0.0.0", tmp_path)


PROPERTIES = {"a": {"type": "string"}, "b": {"type": "integer"}}
OBJECT = {"type": "object", "properties": PROPERTIES, "required": ["a", "b"]}


def changed(**properties: dict[str, str]) -> dict[str, object]:
    """The object, with other properties."""
    return {**OBJECT, "properties": {**PROPERTIES, **properties}}


@pytest.mark.parametrize(
    ("old", "new", "asked", "answered"),
    [
        (OBJECT, OBJECT, [], []),
        (OBJECT, {**OBJECT, "required": ["a"]}, [], ["x.b may be absent"]),
        (OBJECT, changed(c={"type": "string"}), [], []),
        (OBJECT, {**changed(c={}), "required": ["a", "b", "c"]}, ["x.c is required"], []),
        (OBJECT, changed(b={"type": "number"}), [], ["x.b can be number, not only integer"]),
        (changed(b={"type": "number"}), OBJECT, ["x.b must be integer, not number"], []),
        ({"enum": ["p", "q"]}, {"enum": ["p"]}, ["x does not take q"], []),
        ({"type": "string"}, {"type": "string", "enum": ["p"]}, ["x takes the listed values only"], []),
        (
            {"type": "string", "maxLength": 9},
            {"type": "string", "maxLength": 8},
            ["x has another maxLength: 8, not 9"],
            [],
        ),
        (
            {"type": "string", "pattern": "^[a-c]$"},
            {"type": "string", "pattern": "^[ab]$"},
            ["x does not take 'c'"],
            [],
        ),
        ({"type": "string", "pattern": "^[ab]$"}, {"type": "string", "pattern": "^[a-c]$"}, [], []),
        ({"type": "string"}, {"type": "string", "format": "uuid"}, ["x must be a uuid"], []),
        (
            {"anyOf": [{"type": "string"}, {"type": "null"}]},
            {"type": "string"},
            ["x must be string, not null"],
            [],
        ),
        ({"type": "string"}, {"anyOf": [{"type": "string"}, {"type": "null"}]}, [], ["x can be null, not only string"]),
        (
            {"items": {"type": "string"}},
            {"items": {"type": "integer"}},
            ["x[] must be integer, not string"],
            ["x[] can be integer, not only string"],
        ),
    ],
)
def test_a_changed_schema_breaks_whoever_sends_or_reads_it(
    old: dict[str, object], new: dict[str, object], asked: list[str], answered: list[str]
) -> None:
    schemas = Schema({}, old), Schema({}, new)
    assert [*request_breaks("x", *schemas)] == asked
    assert [*response_breaks("x", *schemas)] == answered


def test_only_a_new_subcommand_may_require_a_new_argument(tmp_path):
    old = 'serve = sub.add_parser("serve")\nserve.add_argument("service")\n'
    new = old + 'serve.add_argument("port")\nrun = sub.add_parser("run")\nrun.add_argument("file")\n'
    for name, source in (("old", old), ("new", new)):
        (table := tmp_path / name / commands.TABLES[0]).parent.mkdir(parents=True)
        table.write_text("[group.up]")
        (tmp_path / name / "infra/tool.py").write_text(source)
    assert [*commands.breaks(tmp_path / "old", tmp_path / "new")] == ["python -m tool: port is required"]
