"""A file that people write is never ignored because of its suffix, and a boolean in it is never taken for a number."""

import pytest

from quicksand.base import declarations, yaml_files
from quicksand.base.errors import StackError
from quicksand.drill import declared, files
from quicksand.load.profiles import Profiles
from quicksand.observe import alerts, boards, slos

READERS = {
    "profiles": lambda file: [*Profiles(file)],
    "alerts": alerts.own_rules,
    "slos": lambda file: slos.read([file]),
    "grafana/boards/own": lambda file: boards.boards(file.parents[2]),
    "services/own/panels": lambda file: boards.boards(file.parents[2]),
}


@pytest.mark.parametrize("name", READERS)
def test_a_misnamed_file_is_rejected(tmp_path, name):
    (file := tmp_path / f"{name}.yaml").parent.mkdir(parents=True, exist_ok=True)
    file.touch()
    with pytest.raises(StackError, match=rf"{name}.yaml is not read under this name: rename it to {file.stem}.yml$"):
        READERS[name](file.with_suffix(".yml"))


def test_a_misnamed_drill_is_rejected_and_the_others_stay(tmp_path, monkeypatch):
    monkeypatch.setattr(files, "OWN", tmp_path)
    (tmp_path / "redis-gone.yml").write_text("{}")
    (tmp_path / "redis-gone.yaml").touch()
    errors = []
    found = declared.drills(errors.append)
    assert ("redis-gone" in found, "broker-cut" in found) == (False, True)
    assert [str(error).partition(": ")[2] for error in errors] == ["move its content into redis-gone.yml"]


def test_an_editors_backup_is_no_declaration(tmp_path):
    for name in ("a.yml", "a.yml~", "a.yaml.bak"):
        (tmp_path / name).touch()
    assert yaml_files.find(tmp_path, "*.yml") == [tmp_path / "a.yml"]


def profile(tmp_path, fields):
    (file := tmp_path / "profiles.yml").write_text(f"own: {{what: own, {fields}}}")
    return Profiles(file)["own"]


@pytest.mark.parametrize(
    ("fields", "field"),
    [
        ("phases: [[1, 1]], gates: {gap: off}", "gates.gap"),
        ("phases: [[1, 1]], gates: {objectives: false, unasked: false}", "gates.unasked"),
        ("phases: [[1, 1]], gates: {errors: yes}", "gates.errors"),
        ("phases: [[1, on]]", "phases.0.1"),
    ],
)
def test_a_boolean_is_no_number(tmp_path, fields, field):
    with pytest.raises(StackError, match=f"own.{field}: write a number, or null"):
        profile(tmp_path, fields)


def test_booleans_and_null_stay_valid_where_they_are_expected(tmp_path):
    gates = profile(tmp_path, "phases: [[1, 1]], stops: on, gates: {objectives: off, gap: null, unasked: 0}").gates
    assert (gates.objectives, gates.gap, gates.unasked) == (False, None, 0)
    assert declarations.validated(list[float | bool], [True, 2], tmp_path) == [True, 2]


def test_a_key_may_override_a_merged_one(tmp_path):
    (tmp_path / "merged.yml").write_text("a: &a {x: 1}\nb: {c: &c {<<: *a, x: 2}}\nd: {<<: *c}")
    assert declarations.load(tmp_path / "merged.yml") == {"a": {"x": 1}, "b": {"c": {"x": 2}}, "d": {"x": 2}}
