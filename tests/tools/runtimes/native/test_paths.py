"""A checkout and a state directory may be anywhere: a blank, a `%` or an umlaut in their names is nobody's mistake."""

import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import free_base
from quicksand.runtimes.native import layout as layouts
from quicksand.runtimes.native import pair, passwords, patroni, postgres
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.stack import StackError

ODD = "q s/ü 100%s (it's a, b)"
LEFT_OUT = (".git", ".venv", ".*_cache", "__pycache__", "runs")


@pytest.fixture(scope="module")
def odd() -> Iterator[Path]:
    """A copy of this checkout, with its environment, in a directory that everybody may enter."""
    with tempfile.TemporaryDirectory() as place:
        Path(place).chmod(0o755)
        checkout = Path(place) / ODD / "quicksand"
        shutil.copytree(CHECKOUT, checkout, ignore=shutil.ignore_patterns(*LEFT_OUT), symlinks=True)
        (checkout / ".venv").symlink_to(CHECKOUT / ".venv")
        yield checkout


def python(checkout: Path, *words: str, **environment: str) -> str:
    """What its Python prints."""
    own = {"PATH": os.environ["PATH"], "HOME": os.environ.get("HOME", "/"), **environment}
    done = subprocess.run(
        [checkout / ".venv" / "bin" / "python", *words], env=own, cwd="/", capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout.strip()


@pytest.mark.parametrize(
    "locale", [{"LC_ALL": "C.UTF-8"}, {"LC_ALL": "POSIX", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}]
)
def test_python_finds_the_code_of_its_own_checkout_in_any_locale(odd: Path, locale: dict[str, str]) -> None:
    code = "import os; from quicksand.runtimes import native; print(os.fsencode(native.__file__))"
    found = python(odd, "-c", code, **locale)
    assert found == repr(os.fsencode(odd / "infra" / "quicksand" / "runtimes" / "native" / "__init__.py"))


@pytest.mark.long
def test_everything_comes_up_and_down(odd: Path) -> None:
    states = odd.parent.parent / "stäte 5%s"
    states.mkdir()
    here = patroni.interpreter(Layout.of("odd")).parents[1]
    (states / here.name).symlink_to(here)
    code = f"""
from quicksand.runtimes.native import NativeStack
stack = NativeStack("odd", base_port={free_base()}, report=print)
try:
    stack.up()
    assert all(map(stack.is_ready, stack.programs))
finally:
    stack.down(volumes=True)
"""
    assert "odd is up after" in python(odd, "-c", code, QUICKSAND_STATE=str(states))
    assert not (states / "odd").exists()


def test_the_plain_pair_of_postgres_nodes_reads_what_was_meant(
    tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quicksand.runtimes.native.postgres.user", lambda: None)
    monkeypatch.setenv("QUICKSAND_STATE", str(tmp_path_factory.mktemp("stäte 5%s")))  # short enough for a socket
    layout = Layout.of("odd")
    passwords.generate(layout)
    pair.configure(layout, Plan())
    place = postgres.directory(layout, postgres.REPLICA)
    command: list[str | Path] = [
        postgres.binaries() / "postgres",
        "-C",
        "primary_conninfo",
        "-c",
        f"config_file={place}/node.conf",
    ]
    read = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    assert read.endswith(f" user=replicator passfile='{place}/pgpass'\n")


@pytest.mark.parametrize("name", ['a"b', "a\\b", "a #b", "a[b", "a,b", "it's", "a\nb"])
def test_a_state_directory_that_a_server_would_misread_is_refused(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QUICKSAND_STATE", f"/{name}")
    with pytest.raises(StackError, match=r"in its name: set QUICKSAND_STATE to another"):
        Layout.of("unit")


@pytest.mark.parametrize("name", ['a"b', "a\\b", "a ;b"])
def test_a_checkout_that_supervisord_would_misread_is_refused(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(layouts, "CHECKOUT", Path(f"/{name}"))
    with pytest.raises(StackError, match=r"in its name: rename it"):
        Layout.of("unit")
