"""tests/suites.toml leaves no test out, and a mistake in it is named."""

from pathlib import Path

import pytest

from quicksand.dev.compatibility.release import RELEASES
from quicksand.dev.repository import manifest

MANIFEST = manifest.load()


def test_the_core_and_the_tools_have_all_test_paths(pytestconfig: pytest.Config) -> None:
    words = [word for name in ("test", "test-tools") for step in MANIFEST.suites[name].shared for word in step.split()]
    ignored = {word.removeprefix("--ignore=") for word in words if word.startswith("--ignore=")}
    assert {Path(path).parts[0] for path in pytestconfig.getini("testpaths")} | ignored <= {*words}


def test_a_release_upgrades_from_the_last_one() -> None:
    assert f'-k "{RELEASES[-1].name} or programs" ' in MANIFEST.suites["test-upgrade-last"].command


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ('teir = "ci"', "test-a: teir: Extra inputs"),
        ('tier = "nightly"', "test-a: tier: Input should be 'core'"),
        ('tier = "ci"', "give it budget_minutes"),
        ('needs = ["podman"]', "test-a names 'podman'"),
        ('replaces = "test-b"', "test-a names 'test-b'"),
        ("tier =\n", "line 4"),
    ],
)
def test_a_mistake_in_the_manifest_is_named(tmp_path: Path, line: str, message: str) -> None:
    (file := tmp_path / "suites.toml").write_text(f'[needs]\n[suites.test-a]\nabout = "a"\n{line}')
    with pytest.raises(SystemExit, match=message):
        manifest.load(file)
