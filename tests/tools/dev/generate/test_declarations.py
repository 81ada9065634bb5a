"""A mistake in a service manifest, a drill, a load profile or a panel is one sentence with the file and the field."""

import shutil
import subprocess
import sys
from dataclasses import replace

import pytest
import yaml

from outside.checkout import copy_code
from quicksand.base import engines, services
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.dev.generate import compose, edge
from quicksand.dev.scaffold.answers import Answers
from quicksand.drill import declared, files
from quicksand.load import profiles
from quicksand.observe import boards

MANIFEST = (CHECKOUT / "services" / "notification" / "service.toml").read_text()
DRILL = (files.OWN / "mail-refused.yml").read_text()
PANEL = "- {title: Mine, normal: Flat., unit: none, queries: {all: up}}\n"
PROFILE = "mine: {what: a test, phases: [[0.5, 10]]}\n"


def manifest(directory, text, encoding="utf-8", name="notification"):
    (directory / name).mkdir(exist_ok=True)
    (directory / name / "service.toml").write_text(text, encoding=encoding, newline="\r\n")
    return services.read(directory)[name]


def with_line(line):
    field = line.partition(" ")[0]
    return "\n".join(line if each.startswith(f"{field} =") else each for each in MANIFEST.splitlines())


@pytest.mark.parametrize(
    "line",
    [
        *('paths = "/mails"', 'paths = ["mails"]', 'paths = ["/mails/"]', 'paths = ["/a b"]', "paths = [1]"),
        *('paths = ["/"]', 'paths = ["/docs"]', 'paths = ["/room/mails"]', 'depends_on = "mail"', 'depends_on = [""]'),
        *('replicas = "2"', "replicas = -1", "replicas = true", "replicas = 1.5", 'cpus = "0,5"', "cpus = -1"),
        *("memory = 256", 'memory = "much"', 'vhost = ""', "vhost = 1", "port_offset = 40.0"),
        *('database = "my mails"', 'database = "postgres"', 'database = "all"', 'database = "template1"'),
    ],
)
def test_a_wrong_field_of_a_manifest_is_named(tmp_path, line):
    with pytest.raises(SystemExit, match=rf"service\.toml: {line.partition(' ')[0]} must be .*, not "):
        manifest(tmp_path, with_line(line))


def test_an_environment_that_is_no_table_is_named(tmp_path):
    with pytest.raises(SystemExit, match=r"service\.toml: environment must be a table"):
        manifest(tmp_path, MANIFEST.partition("[environment]")[0] + 'environment = ["A=1"]')


def test_a_variable_without_a_name_is_named(tmp_path):
    with pytest.raises(SystemExit, match=r"service\.toml: 'QS A' cannot be a variable's name"):
        manifest(tmp_path, MANIFEST + '"QS A" = "1"')


def test_a_value_with_quotes_reaches_a_container_on_external_servers():
    service = replace(services.SERVICES["order"], environment={"QS_LIST": r'["a\b"]'})
    written = compose._on_own_servers(service).replace("!override", "").replace("*", "")
    assert yaml.safe_load(written)["order"]["environment"]["QS_LIST"] == r'["a\b"]'


def test_a_service_without_paths_has_no_rule_at_the_edge():
    assert edge.regions([replace(services.SERVICES["order"], paths=[])])["infra/edge/haproxy.cfg"]["paths"] == ""


def test_a_manifest_may_have_a_byte_order_mark(tmp_path):
    assert manifest(tmp_path, MANIFEST + "\n", "utf-8-sig") == services.SERVICES["notification"]


def test_a_manifest_in_another_encoding_is_rejected_with_its_line(tmp_path):
    with pytest.raises(SystemExit, match=r"service\.toml, line 2, is not UTF-8"):
        manifest(tmp_path, f"#\n# für\n{MANIFEST}", "cp1252")


@pytest.mark.parametrize(
    "name",
    ["monitor", "exporter", "default", "pg", "verifier", "patroni", "front", "metrics", "volumes"],
)
def test_a_new_service_shares_no_name_with_the_stack(name):
    with pytest.raises(StackError, match=rf"\b{name}\b.*: choose another name"):
        Answers.parse(name, "order.confirmed", "parcel.sent", None)


@pytest.mark.parametrize("names", ["doc,docs", "room,room", "one,postgres", "one,all"])
def test_a_new_service_gets_no_path_or_database_of_the_stack(names):
    with pytest.raises(StackError, match="--names "):
        Answers.parse("shipping", "order.confirmed", "parcel.sent", None, names)


def test_a_service_that_was_made_by_hand_shares_no_password_either(tmp_path):
    with pytest.raises(SystemExit, match=r"service\.toml: .* rabbitmq/monitor .*: rename the service"):
        manifest(tmp_path, MANIFEST, name="monitor")


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("", r"mine\.yml: .*dictionary"),
        ("- a list", r"mine\.yml: .*dictionary"),
        ("title: a\n\tfault: b", r"mine\.yml, line 2, is not YAML"),
        (DRILL + "\ntitle: again", r"mine\.yml, line \d+, .*title is there twice"),
        (DRILL + "\nrecovry: 3", r"mine\.yml: recovry: unknown field"),
        (DRILL.replace("{simulator:", "{seconds: long, simulator:"), r"mine\.yml: fault\.seconds: .*number"),
    ],
)
def test_a_wrong_drill_is_named(tmp_path, text, sentence):
    (tmp_path / "mine.yml").write_text(text)
    with pytest.raises(StackError, match=sentence):
        declared.read("mine", files.Source(own=tmp_path / "mine.yml"))


def test_a_drill_may_have_a_byte_order_mark(tmp_path):
    (tmp_path / "mail-refused.yml").write_text(DRILL, encoding="utf-8-sig", newline="\r\n")
    found = declared.read("mail-refused", files.Source(own=tmp_path / "mail-refused.yml"))
    assert found == declared.drills()["mail-refused"]


@pytest.mark.parametrize(
    ("change", "sentence"),
    [
        (("[[0.5, 10]]", "[0.5, 10]"), r"mine\.phases\.0: "),
        (("[[0.5, 10]]", "[]"), r"mine\.phases: "),
        (("0.5", "-0.5"), r"mine\.phases: .*above 0"),
        (("}", ", mix: {watched: 20}}"), r"mine\.mix\.watched: .*1"),
        (("}", ", gate: {}}"), r"mine\.gate: unknown field"),
        (("}", ", shelf: {products: 2, hot: 3}}"), r"mine\.shelf: .*hot"),
    ],
)
def test_a_wrong_profile_is_named_and_leaves_the_others_usable(tmp_path, change, sentence):
    (tmp_path / "profiles.yml").write_text(PROFILE.replace(*change) + PROFILE.replace("mine", "other"))
    found = profiles.Profiles(tmp_path / "profiles.yml")
    assert found["other"].phases == ((0.5, 10),)
    with pytest.raises(StackError, match=rf"profiles\.yml: {sentence}"):
        found["mine"]


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        (PANEL.removeprefix("- "), ".*list"),
        (PANEL.replace("unit", "units"), r"0\.unit: "),
        (PANEL.replace("{all: up}", "[up]"), r"0\.queries: "),
        (PANEL.replace("{all: up}", "up"), r"0: .*by \("),
        (PANEL.replace("none", "none, kind: pie"), r"0\.kind: .*timeseries"),
        (PANEL.replace("none", "none, size: 12"), r"0\.size: "),
    ],
)
def test_a_wrong_panel_is_named(tmp_path, text, sentence):
    (tmp_path / "panels.yml").write_text(text)
    with pytest.raises(StackError, match=rf"panels\.yml: {sentence}"):
        boards.own_panels(tmp_path / "panels.yml")


def test_a_file_of_comments_has_no_panels(tmp_path):
    (tmp_path / "panels.yml").write_text("# none yet\n", encoding="utf-8-sig")
    assert boards.own_panels(tmp_path / "panels.yml") == []


@pytest.fixture
def copy(tmp_path):
    """The tools and the declarations, which a test may spoil."""
    for part in ("infra/quicksand", "infra/rabbitmq", "infra/redis", "loadtest/shop"):
        copy_code(CHECKOUT / part, tmp_path / part)
    for engine in engines.pinned().values():
        copy_code(engine, tmp_path / engine.relative_to(CHECKOUT))
    manifests = (CHECKOUT / "quicksand.toml", *CHECKOUT.glob("services/*/s*.toml"))
    for file in (*manifests, files.OWN / "provider-down.yml"):
        (tmp_path / file.relative_to(CHECKOUT)).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, tmp_path / file.relative_to(CHECKOUT))
    return tmp_path


def quicksand(copy, *words):
    """With this environment, which the copy lacks."""
    start = "from quicksand.cli import environment, program; environment.enter = lambda _: None; program.main()"
    command = [sys.executable, "-c", start, *words]
    return subprocess.run(command, cwd=copy / "infra", capture_output=True, text=True, check=False)


@pytest.mark.slow
def test_drills_are_listed_despite_a_bad_drill_profile_and_panel(copy):
    for file in ("loadtest/drills/bad.yml", "infra/quicksand/load/profiles.yml", "services/order/panels.yml"):
        (copy / file).write_text("a: [")
    done = quicksand(copy, "drill", "list")
    assert {"provider-down", "broker-gone", "order-killed"} <= set(done.stdout.split())
    assert [line.partition(",")[0] for line in done.stderr.splitlines()] == [str(copy / "loadtest/drills/bad.yml")]
    assert done.returncode == 1


def test_help_and_drills_are_shown_despite_a_bad_manifest(copy):
    (copy / "services/order/service.toml").write_text("a = [")
    listed = quicksand(copy, "drill", "list")
    assert listed.returncode == 1
    assert {"provider-down", "broker-gone", "order-killed"} <= set(listed.stdout.split())
    assert "service.toml is not valid TOML" in listed.stderr
    done = quicksand(copy, "up", "--help")
    assert (done.returncode, done.stdout.split()[:3]) == (0, ["usage:", "quicksand", "up"])
    assert "service.toml is not valid TOML" in done.stderr
