"""A stack's state is never seen half-written: not by a concurrent reader, and not after a failed write."""

import os
import resource
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest

from quicksand.base import env_file
from quicksand.base.errors import StackError
from quicksand.base.files import write_atomically
from quicksand.runtimes.docker.production import make_secrets
from quicksand.runtimes.native import passwords, plan
from quicksand.runtimes.native.layout import Layout
from quicksand.stack import remembered


@contextmanager
def full_disk(size=5):
    """Inside, a write fails after a file's first `size` bytes."""
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (size, limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)


def files(directory):
    return {file.name: file.read_text() for file in directory.rglob("*") if file.is_file()}


def test_the_plan_can_be_read_while_it_is_written(tmp_path):
    layout, wanted = Layout(tmp_path), plan.Plan()
    wanted.write(layout, complete=True)
    with ThreadPoolExecutor(2) as pool:
        for write in [pool.submit(wanted.write, layout, complete=bool(number % 2)) for number in range(200)]:
            while not write.done():
                assert plan.read(layout) == wanted
            write.result()


@pytest.mark.parametrize("generate", [make_secrets, lambda root: passwords.generate(Layout(root))])
def test_a_full_disk_leaves_no_truncated_password(generate, tmp_path):
    with pytest.raises((OSError, StackError), match="File too large") as raised, full_disk():
        generate(tmp_path)
    assert files(tmp_path) == {}
    assert ".tmp" not in str(raised.value)


def test_a_full_disk_leaves_no_half_of_a_key_pair(tmp_path):
    make_secrets(tmp_path / "complete")
    complete = files(tmp_path / "complete")
    for size in {len(text) - 20 for text in complete.values()}:  # certificates vary by a few bytes
        with pytest.raises(StackError), full_disk(size):
            make_secrets(tmp_path / str(size))
        assert files(tmp_path / str(size)) == {}


def test_ctrl_c_after_any_file_leaves_no_half_of_a_key_pair(tmp_path, monkeypatch):
    make_secrets(tmp_path / "complete")
    for last in files(tmp_path / "complete"):

        def interrupted(file, text, mode, last=last):
            write_atomically(file, text, mode=mode)
            if file.name == last:
                raise KeyboardInterrupt

        monkeypatch.setattr("quicksand.runtimes.docker.production.write_atomically", interrupted)
        with pytest.raises(KeyboardInterrupt):
            make_secrets(tmp_path / "interrupted")
        assert files(tmp_path / "interrupted") == {}


def test_a_full_disk_leaves_the_users_env_file_as_it_was(tmp_path):
    (tmp_path / ".env").write_text("MINE=important\n")
    with pytest.raises(StackError, match="cannot be written"), full_disk():
        env_file.write(tmp_path / ".env", {"ENVIRONMENT": "production"})
    assert files(tmp_path) == {".env": "MINE=important\n"}


def test_a_full_disk_does_not_erase_where_a_stack_runs(tmp_path, monkeypatch):
    monkeypatch.setattr(remembered, "FILE", tmp_path / "stacks.json")
    remembered.started("first", "native", None)
    with full_disk():
        remembered.started("second", "compose", None)
    assert remembered.runtime("first") == "native"


def test_a_file_keeps_its_mode_its_owner_and_the_link_to_it(tmp_path):
    file, link, owner = tmp_path / "file", tmp_path / "link", os.geteuid() or 65534
    write_atomically(file, "old", mode=0o660)
    os.chown(file, owner, -1)
    link.symlink_to(file)
    write_atomically(link, "new", mode=0o600)
    assert (file.read_text(), file.stat().st_mode & 0o777, file.stat().st_uid) == ("new", 0o660, owner)
