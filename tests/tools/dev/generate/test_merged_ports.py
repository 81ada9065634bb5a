"""Of two merged services with the same ports, the one that may be deployed keeps them."""

import pytest

from outside.checkout import run
from quicksand.base.errors import StackError
from quicksand.base.port_offsets import PORT_OFFSETS
from quicksand.dev.generate.merged_ports import separate

GIT = ("git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example")


def git(project, commands):
    for command in commands.split(";"):
        run(project, *GIT, *command.split())


def declare(project, name, offset):
    (folder := project / "services" / name).mkdir(parents=True, exist_ok=True)
    (folder / "service.toml").write_text(f"port_offset = {offset}  # of {name}\n")
    (folder / ".copier-answers.yml").write_text(f"name: {name}\nport_offset: {offset}\n")


def commit(project, name, offset):
    declare(project, name, offset)
    git(project, f"add --all; commit --message {name}")


@pytest.fixture
def project(tmp_path):
    """`spa` is on main. `bar` is older, and first in the alphabet, but only on its own branch."""
    git(tmp_path, "init --initial-branch main")
    project = tmp_path / "below the root"
    commit(project, "slot", 20)
    git(project, "checkout -b bar")
    commit(project, "bar", 30)
    git(project, "checkout main")
    commit(project, "spa", 30)
    return project


@pytest.mark.parametrize(
    "commands",
    [
        "merge --no-commit bar",
        "merge --no-edit bar",
        "merge --squash bar",
        "cherry-pick bar",
        "checkout bar; merge --no-commit main",
        "checkout bar; merge --no-edit main",
        "checkout bar; rebase main",
        "branch --move trunk; merge --no-commit bar",
        "update-ref refs/remotes/origin/main main; reset --hard bar; merge --no-edit origin/main",  # git pull
    ],
)
def test_the_service_of_the_default_branch_keeps_its_ports(project, commands):
    git(project, commands)
    assert separate(project) == {"bar": 40}
    assert (project / "services/bar/service.toml").read_text() == "port_offset = 40  # of bar\n"
    assert (project / "services/bar/.copier-answers.yml").read_text() == "name: bar\nport_offset: 40\n"
    assert separate(project) == {}


def test_several_services_get_different_ports(project):
    commit(project, "zoo", 40)
    git(project, "checkout bar")
    commit(project, "gym", 40)
    git(project, "merge --no-commit main")
    assert separate(project) == {"bar": 60, "gym": 70}


@pytest.mark.parametrize("commands", ["status", "add --all", "checkout -b typo; commit --all --message typo"])
def test_a_mistyped_offset_moves_no_service(project, commands):
    declare(project, "slot", 30)
    git(project, commands)
    assert separate(project) == {}


def test_without_git_no_service_moves(tmp_path):
    for name in ("bar", "spa"):
        declare(tmp_path, name, 30)
    assert separate(tmp_path) == {}


def test_a_full_stack_is_reported(project):
    git(project, "merge --no-commit bar")
    for offset in PORT_OFFSETS[2:]:
        declare(project, f"s{offset}", offset)
    with pytest.raises(StackError, match="all are taken"):
        separate(project)
