"""What would break a program that follows a release's manual is named, each kind of it, and nothing else is."""

import shutil
from pathlib import Path

import pytest

from chassis.contracts.schema import Schema
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from repo_tools.compatibility import release
from repo_tools.compatibility.__main__ import breaks, errors
from repo_tools.compatibility.schemas import request_breaks, response_breaks

LEFT_OUT = ("tests", "__pycache__", "*.png", "node_modules", "runs")
# A file, what stands in it, what somebody makes of that, and what is said of it.
CHANGES = (
    ("services/chassis/chassis/http/__init__.py", "import cacheable", "import cacheable as public", ()),
    (
        "services/chassis/chassis/http/__init__.py",
        '"cacheable",',
        '"public",',
        ("chassis.http.cacheable is gone",),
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
    ("infra/quicksand/cli/commands.py", "NEEDS_DEV", "NEEDS_TOOLS", ()),  # exported, but not in the manual
    (  # only the copies of payment import this
        "infra/quicksand/ops/as_service.py",
        "module: str, *command",
        "module: str, user: str, *command",
        ("quicksand.ops: run_as(user): Parameter was added as required",),
    ),
    (  # only the manual names this class
        "infra/quicksand/drill/recovery.py",
        "def completed(",
        "def ended(",
        ("quicksand.drill: Recovery.completed: Public object was removed",),
    ),
    ("infra/quicksand/stack/stack.py", "*args: str", "*words: str", ()),
    ("infra/quicksand/ops/backup/restore.py", "def in_place(", "def over(", ()),  # neither exported nor in the manual
    ("infra/make/aliases.mk", "\ndemo:", "\nshow:", ("make demo: is gone",)),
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
    ("infra/make/aliases.mk", "REPLICAS", "COPIES", ("REPLICAS=: is gone",)),
    (
        "infra/quicksand/verify/__main__.py",
        '"--told"',
        '"--heard"',
        ("quicksand verify: --told is gone",),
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


def test_only_the_intended_breaks_pass() -> None:
    assert [*errors(found=["a", "b"], intended=["b", "c"])] == [
        "breaks the last release: a",
        "is no break, remove it from intended.yml: c",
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
