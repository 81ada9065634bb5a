"""`generate` resolves the merge conflicts that generated text has caused, and no others."""

import subprocess

import pytest

from quicksand.base.errors import StackError
from quicksand.dev.generate import __main__ as generate
from quicksand.dev.generate import conflicts

GIT = ("git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example")
FILE = "{top}\n\n\n# generated: list\n{generated}\n# end of generated\n\n\n{bottom}\n"
BASE = {"top": "top", "generated": "a", "bottom": "bottom"}


def merged(directory, ours, theirs):
    file = directory / "ünï code.yml"

    def git(*words):
        subprocess.run([*GIT, *words], cwd=directory, capture_output=True, check=words[0] != "merge")

    def commit(text):
        file.write_text(text)
        git("add", "--all")
        git("commit", "--message", "change")

    git("init", "--initial-branch", "ours")
    commit(FILE.format(**BASE))
    git("checkout", "-b", "theirs")
    commit(theirs)
    git("checkout", "ours")
    commit(ours)
    git("merge", "theirs")
    assert conflicts.unresolved(directory) == [file]
    return file


@pytest.mark.parametrize(
    ("theirs", "wanted"),
    [
        (
            FILE.format(top="top", generated="c", bottom="new"),
            "mine\n\n\n# generated: list\n# end of generated\n\n\nnew\n",
        ),
        ("top\n\n\n\n\nnew\n", "mine\n\n\n\n\nnew\n"),
    ],
)
def test_both_sides_keep_what_they_wrote_by_hand(tmp_path, theirs, wanted):
    file = merged(tmp_path, FILE.format(**BASE | {"top": "mine", "generated": "b"}), theirs)
    conflicts.resolve(tmp_path)
    assert (file.read_text(), conflicts.unresolved(tmp_path)) == (wanted, [])


def test_a_conflict_in_handwritten_text_is_left_as_it_is(tmp_path):
    ours, theirs = (FILE.format(**BASE | {"top": side, "generated": side}) for side in ("ours", "theirs"))
    file = merged(tmp_path, ours, theirs)
    before = file.read_text()
    conflicts.resolve(tmp_path)
    assert (file.read_text(), conflicts.unresolved(tmp_path)) == (before, [file])


def test_a_resolution_by_hand_stays(tmp_path):
    file = merged(tmp_path, *(FILE.format(**BASE | {"generated": side}) for side in "bc"))
    file.write_text("as I want it\n")
    conflicts.resolve(tmp_path)
    assert file.read_text() == "as I want it\n"


def test_outside_a_repository_there_are_none(tmp_path):
    assert conflicts.unresolved(tmp_path) == []


@pytest.mark.parametrize("kind", [ValueError, StackError])
def test_conflicts_do_not_hide_an_error_that_keeps_them_from_being_resolved(tmp_path, monkeypatch, kind):
    def fail():
        raise kind("the job must say what runs after downtime")

    file = merged(tmp_path, "ours\n", "theirs\n")
    monkeypatch.setattr(generate, "CHECKOUT", tmp_path)
    monkeypatch.setattr(generate.dependencies, "update", fail)
    monkeypatch.setattr("sys.argv", ["generate"])
    with pytest.raises(kind, match=f"(?s)after downtime.*{file.name}"):
        generate.main()
