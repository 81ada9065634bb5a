"""Which checkout an installed `quicksand` works on, and what another version does to its copy."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

import launcher
from quicksand.base import checkout


@pytest.fixture
def strict_umask() -> Iterator[None]:
    before = os.umask(0o077)
    yield
    os.umask(before)


def install(directory: Path, files: dict[str, str]) -> Path:
    """Unpack a version that has these files. Returns the copy."""
    for name, text in files.items():
        (directory / "wheel" / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / "wheel" / name).write_text(text)
    record = [f'"{name}",sha256={hash(text)},{len(text)}' for name, text in files.items()]
    launcher.unpack(directory / "wheel", record, directory / "data" / "quicksand")
    return directory / "data" / "quicksand"


@pytest.mark.usefixtures("strict_umask")
def test_containers_can_read_the_copy_whatever_the_umask(tmp_path: Path) -> None:
    copy = install(tmp_path, {"infra/a, b.cfg": "", "infra/probe": "#!/bin/sh"})
    modes = {path.name: path.stat().st_mode & 0o777 for path in copy.glob("infra/**/*")}
    assert modes == {"a, b.cfg": 0o644, "probe": 0o755}
    assert (copy / "infra").stat().st_mode & 0o777 == 0o755


def test_another_version_changes_only_what_differs_between_the_two(tmp_path: Path) -> None:
    copy = install(tmp_path, {"same": "1", "changed": "1", "gone": "1"})
    (copy / "same").write_text("edited")
    (copy / "mine").write_text("mine")

    install(tmp_path, {"same": "1", "changed": "2", "new": "2"})

    found = {file.name: file.read_text() for file in copy.glob("[!.]*")}
    assert found == {"same": "edited", "changed": "2", "new": "2", "mine": "mine"}


def test_after_an_interruption_the_earlier_version_comes_back_whole(tmp_path, monkeypatch):
    copy = install(tmp_path, {"a": "1", "b": "1"})
    write, written = launcher.write, []

    def interrupted(file, content):
        if written:
            raise KeyboardInterrupt
        write(file, content)
        written.extend([file] if file.name != launcher.UNPACKED else [])

    monkeypatch.setattr(launcher, "write", interrupted)
    with pytest.raises(KeyboardInterrupt):
        install(tmp_path, {"a": "2", "b": "2", "c": "2"})
    monkeypatch.undo()
    install(tmp_path, {"a": "1", "b": "1"})
    assert {file.name: file.read_text() for file in copy.glob("[!.]*")} == {"a": "1", "b": "1"}


def test_a_directory_that_holds_something_else_is_left_alone(tmp_path: Path) -> None:
    (tmp_path / "data" / "quicksand").mkdir(parents=True)
    (mine := tmp_path / "data" / "quicksand" / "README.md").write_text("mine")
    with pytest.raises(FileExistsError):
        install(tmp_path, {"README.md": "ours"})
    assert mine.read_text() == "mine"


def test_inside_a_clone_it_is_that_clone_unless_it_is_another_users(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert (checkout.CHECKOUT / launcher.PROGRAM).is_file()
    copy = install(tmp_path, {launcher.PROGRAM: ""})
    assert launcher.clone_around(copy / "infra") is None

    (copy / checkout.UNPACKED.name).unlink()
    assert launcher.clone_around(copy / "infra") == copy

    monkeypatch.setattr(os, "geteuid", lambda: copy.stat().st_uid + 1)
    with pytest.raises(SystemExit, match="is another user's"):
        launcher.clone_around(copy / "infra")
