"""A change of any server's configuration file gives the native `up` something to do."""

import tempfile
from pathlib import Path

from quicksand.base.checkout import INFRA
from quicksand.runtimes.native import components, lifecycle
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan

SERVERS = ("alertmanager", "edge", "localhost", "postgres", "prometheus", "rabbitmq", "redis")
SUFFIXES = {".cfg", ".conf", ".config", ".json", ".sql", ".yml", ""}
OTHER_RUNTIMES = {"Dockerfile", "cluster", "compose", "kubernetes", "link-servers", "visitor"}
NO_RESTART = {"pgbackrest"}  # read at every call
PLAIN_PAIR = {"primary", "replica"}


def test_every_file_changes_a_fingerprint(monkeypatch):
    files = [file for name in (*SERVERS, "prometheus/rules") for file in (INFRA / name).iterdir() if file.is_file()]
    files = [
        file for file in files if file.suffix in SUFFIXES and file.stem not in OTHER_RUNTIMES | NO_RESTART | PLAIN_PAIR
    ]
    changed, text, content = set(), Path.read_text, Path.read_bytes
    monkeypatch.setattr(Path, "read_text", lambda file, **how: text(file, **how) + "\n" * (file in changed))
    monkeypatch.setattr(Path, "read_bytes", lambda file: content(file) + b"\n" * (file in changed))
    monkeypatch.setattr("quicksand.runtimes.native.patroni.interpreter", lambda _: Path("python"))
    with tempfile.TemporaryDirectory(dir="/tmp") as directory:  # the user postgres may enter it
        layout, plan = Layout(Path(directory)), Plan(9000)
        programs = components.programs(layout, plan)
        servers = [one for name, one in programs.items() if name.startswith(SERVERS)]

        def fingerprints():
            components.configure(layout, plan, programs)
            return [lifecycle.fingerprint(lifecycle.APPLIED_BY_STEPS), *(one.fingerprint() for one in servers)]

        before = fingerprints()
        assert fingerprints() == before
        for file in files:
            changed.add(file)
            assert before != (before := fingerprints()), file


def test_bytecode_that_is_being_written_changes_no_fingerprint(tmp_path):
    (tmp_path / "app.py").write_text("app = None")
    before = lifecycle.fingerprint([tmp_path])
    (tmp_path / "__pycache__").mkdir()
    (tmp_path / "__pycache__" / "app.cpython-311.pyc.140230").write_text("not renamed yet")
    assert lifecycle.fingerprint([tmp_path]) == before
