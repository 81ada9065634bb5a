"""A damaged .venv is repaired by the next command, and an intact one is left alone."""

import os
import re
import shutil
import subprocess
import sys
import zipfile
from hashlib import sha256

import pytest
from packaging.requirements import Requirement

from outside.checkout import copy_code
from quicksand.base.checkout import CHECKOUT

pytestmark = pytest.mark.slow

# `status` in this checkout needs one library.
STATUS = "import small; print('status works')"


@pytest.fixture(scope="module")
def checkout(tmp_path_factory):
    """A checkout whose lock has one package, installed."""
    root = tmp_path_factory.mktemp("checkout")
    wheel = root / "small-1-py3-none-any.whl"
    files = {
        "small/__init__.py": "",
        "small-1.dist-info/METADATA": "Metadata-Version: 2.1\nName: small\nVersion: 1\n",
        "small-1.dist-info/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
        "small-1.dist-info/RECORD": "",
    }
    with zipfile.ZipFile(wheel, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    (root / "requirements.txt").write_text(f"small==1 --hash=sha256:{sha256(wheel.read_bytes()).hexdigest()}\n")
    copy_code(CHECKOUT / "infra/quicksand", root / "infra/quicksand")
    (root / "infra/quicksand/runtimes/__init__.py").write_text("")
    (root / "infra/quicksand/ops/lifecycle.py").write_text(STATUS)
    assert "installing" in run(root, sys.executable, "-m", "quicksand.cli.environment", "tools")
    return root


def run(root, *command):
    variables = {**os.environ, "PIP_FIND_LINKS": str(root), "PIP_NO_INDEX": "1"}
    done = subprocess.run(command, cwd=root / "infra", env=variables, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout + done.stderr


@pytest.mark.parametrize("removed", ["small*", "small"], ids=["uninstalled", "only its code deleted"])
def test_a_command_repairs_the_environment_once(checkout, removed):
    for directory in checkout.glob(f".venv/lib/*/site-packages/{removed}"):
        shutil.rmtree(directory)

    said = run(checkout, checkout / ".venv/bin/quicksand", "status")

    assert "repairing" in said
    assert "status works" in said
    assert run(checkout, checkout / ".venv/bin/quicksand", "status") == "status works\n"


def test_after_an_upgrade_of_python_the_environment_is_made_again(checkout):
    [libraries] = checkout.glob(".venv/lib/python*")
    libraries.rename(libraries.with_name("python3.2"))

    assert "installing" in run(checkout, checkout / ".venv/bin/python", "-m", "quicksand.cli.environment", "tools")
    assert run(checkout, checkout / ".venv/bin/quicksand", "status") == "status works\n"


def test_what_another_installer_has_installed_is_accepted_in_silence(checkout):
    (checkout / ".venv/installed-requirements.txt").unlink()
    assert run(checkout, checkout / ".venv/bin/quicksand", "status") == "status works\n"


@pytest.mark.parametrize("lock", ["requirements.txt", "requirements-dev.txt", "services/order/requirements.txt"])
def test_intel_macs_get_a_cryptography_that_has_a_wheel_for_them(lock):
    pins = [*map(Requirement, re.findall(r"^cryptography==[^\\]*", (CHECKOUT / lock).read_text(), re.MULTILINE))]

    def has_intel_wheel(**machine):
        (pin,) = (pin for pin in pins if not pin.marker or pin.marker.evaluate(machine))
        return int(str(pin.specifier).removeprefix("==").split(".")[0]) < 49

    assert has_intel_wheel(sys_platform="darwin", platform_machine="x86_64")
    assert not has_intel_wheel(sys_platform="darwin", platform_machine="arm64")
    assert not has_intel_wheel(sys_platform="linux", platform_machine="x86_64")


def test_a_missing_lock_is_named(checkout, tmp_path):
    shutil.move(checkout / "requirements.txt", tmp_path)
    try:
        done = subprocess.run([checkout / ".venv/bin/quicksand", "up"], capture_output=True, text=True, check=False)
    finally:
        shutil.move(tmp_path / "requirements.txt", checkout)
    assert done.stderr == f"{checkout}/requirements.txt is missing: restore it with git restore requirements.txt\n"


def test_help_repairs_the_environment_only_on_request(checkout):
    shutil.rmtree(next(checkout.glob(".venv/lib/*/site-packages/small")))
    program = (sys.executable, "-m", "quicksand")
    assert "quicksand help status --install" in run(checkout, *program, "status", "-h")
    assert "status works" in run(checkout, *program, "help", "status", "--install")


def test_a_slow_installation_reports_its_progress(checkout):
    shutil.rmtree(next(checkout.glob(".venv/lib/*/site-packages/small")))
    code = "from quicksand.cli import environment as e; e.PROGRESS_SECONDS = 0.01; e.make('tools')"
    assert " s: downloading 1 packages" in run(checkout, sys.executable, "-c", code)
