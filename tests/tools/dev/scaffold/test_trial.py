"""`new-service` and `remove-service` change only what they mean to, and lose none of the user's work."""

import subprocess
import sys

import pytest

from quicksand.base.errors import StackError
from quicksand.dev.scaffold import answers, commands, trial
from quicksand.dev.scaffold.trial import Trial


@pytest.fixture
def project(tmp_path, monkeypatch):
    root = tmp_path / "hotel"
    for name in ("README.md", "generated.yml", "gone.txt", "loadtest/runs/report", "services/desk/mine.py"):
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text("first")
    for module in (trial, commands):
        monkeypatch.setattr(module, "CHECKOUT", root)
    monkeypatch.setenv("GIT_CEILING_DIRECTORIES", str(tmp_path.parent))
    return root


def test_files_that_are_saved_meanwhile_and_links_to_the_outside_stay(project):
    (project.parent / "LICENSE").write_text("shared")
    (project / "LICENSE").symlink_to("../LICENSE")
    with Trial.begin() as copy:
        (copy.root / "generated.yml").write_text("second")
        (copy.root / "gone.txt").unlink()
        for name in ("README.md", "notes.md"):
            (project / name).write_text("saved meanwhile")
        assert copy.changes() == {project / "generated.yml": b"second", project / "gone.txt": None}


@pytest.mark.parametrize("name", ["generated.yml", "new.yml"])
def test_a_file_that_both_have_changed_is_not_overwritten(project, name):
    with Trial.begin() as copy:
        (copy.root / name).write_text("generated")
        (project / name).write_text("saved meanwhile")
        with pytest.raises(StackError, match=f"{name} was changed meanwhile"):
            copy.changes()


def test_only_the_reports_of_runs_are_left_out(project):
    with Trial.begin() as copy:
        assert not (copy.root / "loadtest" / "runs").exists()
        (copy.root / "services" / "runs").mkdir()
        (copy.root / "services" / "runs" / "app.py").write_text("code")
        assert copy.changes() == {project / "services" / "runs" / "app.py": b"code"}


def test_the_bytecode_of_another_branchs_service_is_no_service(project, monkeypatch):
    monkeypatch.setattr(answers, "CHECKOUT", project)
    for name in ("desk", "room"):
        (cache := project / "services" / name / name / "__pycache__").mkdir(parents=True)
        (cache / "app.pyc").touch()
    answers.check_service_name("room")
    with Trial.begin() as copy:
        assert [file.relative_to(copy.root).parts[1] for file in copy.root.rglob("*.pyc")] == ["desk"]
        assert not (copy.root / "services" / "room").exists()


def test_a_failure_of_uv_is_shown_with_its_cause(project, monkeypatch):
    (project / ".venv").symlink_to(sys.prefix)
    for name in ("PACKAGE", "CHASSIS"):
        monkeypatch.setattr(trial, name, project / "kit" / name)
    message = "error: No solution found\n  cause: there is no idna 99\nthe libraries cannot be locked"
    with Trial.begin() as copy, pytest.raises(StackError, match=f"^{message}$"):
        copy.python("-c", "import sys; sys.exit(sys.argv[1])", f"generating\n{message}")


@pytest.mark.parametrize("repository", [".", "..", None])
def test_uncommitted_work_is_not_removed_wherever_the_repository_is(project, repository, monkeypatch):
    monkeypatch.setattr(commands.template, "made_from", lambda _: None)  # written by hand
    if repository:
        subprocess.run(["git", "init", "--quiet", project / repository], check=True)
    with Trial.begin() as copy, pytest.raises(StackError, match=r"^services/desk/mine\.py is not committed"):
        commands._reject_uncommitted(copy, project / "services" / "desk")


def test_a_service_with_a_repository_of_its_own_is_not_removed(project):
    for repository in (project, project / "services" / "desk"):
        subprocess.run(["git", "init", "--quiet", repository], check=True)
    with Trial.begin() as copy, pytest.raises(StackError, match=r"^services/desk is a repository of its own"):
        commands._reject_uncommitted(copy, project / "services" / "desk")
