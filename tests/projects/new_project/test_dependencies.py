"""A project's libraries: its uv workspace."""

import re
import shutil
import sys
import tomllib
import zipfile
from base64 import b64encode
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

import pytest

from new_project.test_init import GIT, changed, later
from outside.checkout import python, run
from outside.project import made, quicksand
from quicksand.base.checkout import PYTHON
from quicksand.dev.project import uv_lock

UV = str(PYTHON.with_name("uv"))
TESTED = uv_lock.TESTED.read_text()


@pytest.fixture(scope="module")
def starter(tmp_path_factory):
    return made(tmp_path_factory.mktemp("starter") / "hotel")


@pytest.fixture
def project(starter, tmp_path):
    return shutil.copytree(starter, tmp_path / "my hotel", symlinks=True)


def uv(project, *words, **variables):
    return run(project, UV, *words, variables={"UV_PYTHON": sys._base_executable, **variables})


def pins(text):
    return {(name, version) for name, version, _ in uv_lock.PIN.findall(text)}


def locked(project):
    """The names and versions that come from an index."""
    packages = tomllib.loads((project / "uv.lock").read_text())["package"]
    return {(each["name"], each["version"]) for each in packages if "registry" in each["source"]}


def installed(project, name):
    return python(project, "-c", f"import importlib.metadata as m; print(m.version('{name}'))").strip()


def in_image(project, *service):
    return dict(pins(python(project, "-m", "quicksand.dev.project.image_libraries", "export", *service)))


def require(project, service, requirement):
    file = project / "services" / service / "pyproject.toml"
    file.write_text(file.read_text().replace("dependencies = [", f'dependencies = [\n  "{requirement}",'))


def commit(project):
    run(project, *GIT, "add", "--all")
    run(project, *GIT, "commit", "--message", "a change")


def with_older_idna(project, directory):
    """A later Quicksand that was tested with idna 3.10, so that the index always has a newer one."""
    return later(project, directory, {uv_lock.TESTED.name: re.sub(r"(?m)^idna==\S+", "idna==3.10", TESTED).encode()})


def test_the_lock_starts_at_the_tested_versions_and_takes_no_name_of_ours_from_an_index(starter):
    assert {name for name, _ in locked(starter) - pins(TESTED)} == {"pip"}
    assert len([name for name, _ in locked(starter) if name == "cryptography"]) == 2  # one is for Intel Macs
    assert str(starter.parent) not in (starter / "uv.lock").read_text()
    assert run(starter, *GIT, "ls-files", "requirements*", "services/*/requirements*") == ""


def test_uv_sync_is_all_that_a_clone_needs_also_after_git_clean(starter, tmp_path):
    run(tmp_path, *GIT, "clone", "--quiet", str(starter), "a clone")
    clone = tmp_path / "a clone"
    uv(clone, "sync")
    assert (clone / ".quicksand/services/chassis/chassis/__init__.py").exists()
    run(clone, *GIT, "clean", "-xdf")
    uv(clone, "sync")
    assert " passed" in uv(clone, "run", "pytest", "services/slot", PYTHONDONTWRITEBYTECODE="")
    assert python(clone, "-m", "quicksand.cli.environment", "dev") == ""
    uv(clone, "sync", "--check")
    assert changed(clone) == []


def test_a_shared_package_brings_its_libraries_to_the_services_that_declare_it(project):
    uv(project, "init", "--lib", "--no-pin-python", "packages/money")
    uv(project, "add", "--frozen", "--package", "money", "iso8601")
    uv(project, "add", "--frozen", "--package", "quicksand-slot", "money")
    for service in ("slot", "booking"):
        (project / "services" / service / service / "__init__.py").write_text("import money\n")
    assert "uv.lock is out of date" in quicksand(project, "generate", "--check", status=1)

    [warning] = re.findall("warning: .*", quicksand(project, "generate"))

    assert warning.endswith("uv add --package quicksand-booking money")
    assert "money" not in dict(locked(project))
    assert in_image(project, "slot").keys() - in_image(project, "booking").keys() == {"iso8601"}
    assert in_image(project).keys() & {"iso8601", "locust", "mypy", "pip", "uv"} == {"iso8601", "locust"}


def test_a_requirement_that_cannot_be_met_leaves_the_lock_as_it_was(project):
    require(project, "slot", "pydantic<2")
    assert "cannot be locked" in quicksand(project, "lock", status=2)
    assert changed(project) == ["services/slot/pyproject.toml"]


def test_a_package_of_the_project_that_is_no_member_is_not_taken_from_the_index(project):
    uv(project, "init", "--lib", "--no-workspace", "--no-pin-python", "libs/iso8601")
    require(project, "slot", "iso8601")
    assert "iso8601 is this project's libs/iso8601" in quicksand(project, "lock", status=2)


@pytest.mark.long
def test_an_upgrade_raises_older_libraries_and_keeps_newer_ones(project, tmp_path):
    before = locked(project)
    uv(project, "lock", "--upgrade-package", "mdurl==0.1.1")
    assert ("mdurl", "0.1.1") in locked(project)
    quicksand(project, "upgrade", with_older_idna(project, tmp_path))
    assert locked(project) == before

    (project / "uv.lock").unlink()
    quicksand(project, "lock")
    assert installed(project, "idna") == "3.10"
    quicksand(project, "lock", "--upgrade-package", "idna")
    assert installed(project, "idna") == in_image(project, "slot")["idna"] != "3.10"


@pytest.mark.long
def test_generate_resolves_a_merge_with_the_higher_version_of_each_library(project):
    for name, version in (("room", "2.0.0"), ("roof", "1.1.0")):
        run(project, *GIT, "checkout", "-b", name, "main")
        quicksand(project, "new-service", name)
        (page := project / f"services/{name}page").mkdir()
        (page / "README.md").touch()
        require(project, name, "iso8601")
        quicksand(project, "lock", "--upgrade-package", f"iso8601=={version}")
        commit(project)
    before = locked(project)
    assert "conflict in uv.lock" in run(project, *GIT, "merge", "room", status=1)

    quicksand(project, "generate")

    assert locked(project) - before == {("iso8601", "2.0.0")}
    assert installed(project, "iso8601") == "2.0.0"
    quicksand(project, "generate", "--check")


@contextmanager
def private_index(directory):
    """The address, with a password, of an index on the loopback that has the package `hotel-rates`."""
    (folder := directory / "hotel-rates").mkdir(parents=True)
    with zipfile.ZipFile(folder / "hotel_rates-1-py3-none-any.whl", "w") as wheel:
        wheel.writestr("hotel_rates-1.dist-info/METADATA", "Metadata-Version: 2.1\nName: hotel-rates\nVersion: 1\n")
        wheel.writestr("hotel_rates-1.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
        wheel.writestr("hotel_rates-1.dist-info/RECORD", "")

    class Handler(SimpleHTTPRequestHandler):
        def send_head(self):
            if self.headers["Authorization"] == f"Basic {b64encode(b'ann:sesame').decode()}":
                return super().send_head()
            return self.send_error(401)

    with ThreadingHTTPServer(("127.0.0.1", 0), partial(Handler, directory=directory)) as server:
        Thread(target=server.serve_forever).start()
        try:
            yield f"http://ann:sesame@127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


@pytest.mark.long
def test_a_private_library_is_installed_with_pips_credentials_and_never_named_to_pip(project, tmp_path):
    with private_index(tmp_path / "index") as url:
        uv(project, "add", "--no-sync", "--package", "quicksand-slot", "--index", f"private={url}", "hotel-rates")
        variables = {"PIP_EXTRA_INDEX_URL": url, "UV_NO_CACHE": "1"}
        run(project, ".venv/bin/quicksand", "generate", "--check", variables=variables)
    assert installed(project, "hotel-rates") == "1"
    assert "hotel-rates" not in in_image(project, "slot")
    run(project, *GIT, "grep", "sesame", status=1)


@pytest.mark.long
def test_one_machines_mirror_does_not_get_into_an_existing_lock(project, tmp_path):
    require(project, "slot", "iso8601")
    code = "from quicksand.dev.project import dependencies; dependencies.lock()"
    with private_index(tmp_path / "index") as url:
        run(project, ".venv/bin/python", "-c", code, variables={"PIP_INDEX_URL": url})
    assert "iso8601" in dict(locked(project))
    assert "127.0.0.1" not in (project / "uv.lock").read_text()


def test_a_project_without_a_workspace_is_told_how_to_get_one(project):
    (project / "pyproject.toml").write_text("")
    code = "from quicksand.dev.project import dependencies; dependencies.update()"
    assert "run quicksand lock --workspace" in run(project, ".venv/bin/python", "-c", code, status=1)
