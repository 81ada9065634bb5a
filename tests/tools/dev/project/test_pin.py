"""The revisions that `quicksand upgrade git+URL@REVISION` accepts."""

import re

import pytest

from launcher import PinError, git, write
from quicksand.dev.project import pin


@pytest.fixture
def repository(tmp_path, monkeypatch):
    """Its branch `next` is two commits ahead."""
    monkeypatch.setattr(pin, "PUBLIC", re.compile("file://.*"))  # or a wheel is built
    git("init", "--initial-branch=main", tmp_path)
    for version in ("1.0.0", "1.1.0", "1.2.0"):
        write(tmp_path / pin.VERSION_FILE, f'project.version = "{version}"'.encode())
        for words in (["add", "--all"], ["commit", "--message", version], ["checkout", "-B", "next"]):
            git("-C", tmp_path, "-c", "user.name=test", "-c", "user.email=test@quicksand.example", *words)
    git("-C", tmp_path, "checkout", "main")
    return tmp_path


@pytest.mark.parametrize("digits", [7, 40])
def test_a_commit_of_any_branch_is_pinned_by_its_full_hash(repository, digits):
    commit = git("-C", repository, "rev-parse", "next^").decode().strip()
    pinned = pin.of(f"git+{repository.as_uri()}@{commit[:digits]}", wheel=False)
    assert (pinned.fields["commit"], pinned.version) == (commit, (1, 1, 0))


@pytest.mark.parametrize("revision", ["0123abc", "v9", "--all"])
def test_only_an_unreachable_repository_is_blamed_on_the_network(repository, revision):
    with pytest.raises(PinError, match=f"has no tag, branch or unique commit '{revision}'"):
        pin.of(f"git+{repository.as_uri()}@{revision}", wheel=False)
    with pytest.raises(PinError, match="check its address and the network"):
        pin.of(f"git+{repository.as_uri()}/missing@{revision}", wheel=False)
