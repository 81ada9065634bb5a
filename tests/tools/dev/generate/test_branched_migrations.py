"""`generate --check` fails for the migrations that a merge of two branches leaves."""

import sys

import pytest

from quicksand.dev.generate import __main__ as generate


@pytest.mark.parametrize(
    ("second", "message"),
    [
        ("0002", "0002_desk.py and 0002_floor.py are both migration 0002: give the one that is not deployed the next"),
        ("0003", "the migrations 0002 and 0003 end two branches: in the first file"),
    ],
)
def test_it_names_them_and_the_remedy(tmp_path, monkeypatch, second, message):
    folder = tmp_path / "lodge" / "migrations"
    folder.mkdir(parents=True)
    for name, previous in (("0001_first", None), ("0002_desk", "0001"), (f"{second}_floor", "0001")):
        (folder / f"{name}.py").write_text(f"revision, down_revision = {name[:4]!r}, {previous!r}")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(generate, "_check_contracts", lambda accept: [])
    monkeypatch.setattr(generate, "drift", list)
    monkeypatch.setattr("quicksand.base.services.SERVICES", ["lodge"])
    monkeypatch.setattr("sys.argv", ["generate", "--check"])
    try:
        with pytest.raises(SystemExit, match=f"services/lodge/lodge/migrations: {message}"):
            generate.main()
    finally:
        for name in ("lodge", "lodge.migrations"):
            sys.modules.pop(name, None)
