"""The requirement files are complete: what installs from them asks no registry which versions there are by now."""

import re
import subprocess
import sys
import tomllib
import zipfile
from importlib.metadata import distribution, packages_distributions
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from quicksand.base.checkout import CHECKOUT

pytestmark = pytest.mark.slow

INSTALL = re.compile(r"(?:[^\n]*\\\n)*[^\n]*--require-hashes[^\n]*")
LOCKED = re.compile(r"^([\w.-]+)==", re.MULTILINE)
OWN = "quicksand-"
PACKAGES = sorted(file.parent for file in CHECKOUT.glob("services/*/pyproject.toml"))
LOCKED_ALONE = [directory.name for directory in PACKAGES if (directory / "requirements.txt").exists()]


def own_lock(service: str) -> set[str]:
    """The distributions that are in its image."""
    text = (CHECKOUT / "services" / service / "requirements.txt").read_text()
    return {canonicalize_name(name) for name in LOCKED.findall(text)}


def project(directory: Path) -> dict[str, list[str]]:
    """What a package names as its dependencies; those of an extra by its name."""
    declared = tomllib.loads((directory / "pyproject.toml").read_text())["project"]
    return {"": declared["dependencies"], **declared.get("optional-dependencies", {})}


def needed(names: list[str], found: set[str]) -> set[str]:
    """These and whatever they need in turn, as the installed packages say."""
    for requirement in map(Requirement, names):
        name = canonicalize_name(requirement.name)
        if name.startswith(OWN):
            own = project(CHECKOUT / "services" / name.removeprefix(OWN))
            needed([each for extra in ("", *requirement.extras) for each in own[extra]], found)
        elif f"{name}[{sorted(requirement.extras)}]" not in found:
            found |= {name, f"{name}[{sorted(requirement.extras)}]"}
            rest = map(Requirement, distribution(name).requires or [])
            extras = [{"extra": extra} for extra in ("", *requirement.extras)]
            needed([str(each) for each in rest if not each.marker or any(map(each.marker.evaluate, extras))], found)
    return found


def test_what_is_installed_from_a_lock_is_exactly_what_the_lock_names() -> None:
    files = [CHECKOUT / "infra/native/bootstrap", *CHECKOUT.glob("*/Dockerfile"), *CHECKOUT.glob("*/*/Dockerfile")]
    files.append(CHECKOUT / "infra/quicksand/cli/environment.py")
    installs = {str(file): found for file in files for found in INSTALL.findall(file.read_text())}
    assert len(installs) >= 4
    # Some releases of pip look for the newest version of what another package asks for with an extra, and refuse it.
    assert not [file for file, install in installs.items() if "--no-deps" not in install]


def test_nothing_is_missing_in_the_environment_that_the_lock_made() -> None:
    done = subprocess.run([sys.executable, "-m", "pip", "check"], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout


@pytest.mark.parametrize("service", LOCKED_ALONE)
def test_a_services_lock_has_all_that_it_and_the_chassis_need(service: str) -> None:
    names = {name for name in needed(project(CHECKOUT / "services" / service)[""], set()) if "[" not in name}
    assert names - own_lock(service) == set()


@pytest.mark.parametrize("service", LOCKED_ALONE)
def test_a_service_imports_nothing_that_its_lock_has_not(service: str) -> None:
    locked = own_lock(service)
    of_others = [
        package
        for package, owners in packages_distributions().items()
        if not locked & {canonicalize_name(owner) for owner in owners}
    ]
    code = [file.stem for file in (CHECKOUT / "services" / service / service).glob("*.py")]
    left_out = ("app", "fixtures", "testing", "__main__", "__init__")
    modules = [f"{service}.{name}" for name in code if name not in left_out]
    program = (
        f"import importlib, sys; sys.modules.update(dict.fromkeys({of_others}))\n"  # importing one that is None fails
        f"for module in {modules}: importlib.import_module(module)"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr


def test_the_tools_import_nothing_that_their_lock_has_not() -> None:
    locked = {canonicalize_name(name) for name in LOCKED.findall((CHECKOUT / "requirements.txt").read_text())}
    of_others = [
        package
        for package, owners in packages_distributions().items()
        if not locked & {canonicalize_name(owner) for owner in owners}
    ]
    packages = [f"quicksand.{name}.__main__" for name in ("demo", "verify", "load", "ops.doctor", "ops.story")]
    modules = [*packages, "quicksand.cli.container", "quicksand.ops.partitions", "quicksand.observe.watch"]
    program = (
        f"import importlib, sys; sys.modules.update(dict.fromkeys({of_others}))\n"
        f"for module in {modules}: importlib.import_module(module)"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr


def test_no_lock_names_a_download_address() -> None:
    files = [
        *CHECKOUT.glob("requirements*.txt"),
        *CHECKOUT.glob("*/requirements.txt"),
        *CHECKOUT.glob("*/*/requirements.txt"),
    ]
    assert [str(file) for file in files if "://" in file.read_text()] == []


def test_chassis_and_services_are_packages_that_name_each_other(tmp_path: Path) -> None:
    command = [sys.executable, "-m", "uv", "build", "--quiet", "--offline", "--wheel", "--out-dir", str(tmp_path)]
    for directory in PACKAGES:
        subprocess.run([*command, directory], check=True)
        name = directory.name
        with zipfile.ZipFile(next(tmp_path.glob(f"quicksand_{name}-*.whl"))) as wheel:
            assert f"{name}/__init__.py" in wheel.namelist()
            metadata = wheel.read(next(file for file in wheel.namelist() if file.endswith("METADATA"))).decode()
        assert ("Requires-Dist: quicksand-chassis" in metadata) is (name != "chassis")
