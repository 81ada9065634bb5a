"""A password that is replaced while services run: each connection reads its file, which may hold the old one, too."""

import asyncio
from pathlib import Path

import pytest
from pydantic import SecretStr

from chassis.runtime.settings import SecretFile, authenticated


class RefusedError(Exception):
    """The password is wrong."""


class Server:
    """Accepts one password at a time: the first of these for the first connection, and so on; the last one for ever."""

    def __init__(self, *accepted: str) -> None:
        self._accepted = list(accepted)

    async def connect(self, password: str) -> str:
        now = self._accepted.pop(0) if len(self._accepted) > 1 else self._accepted[0]
        if password != now:
            raise RefusedError
        return password


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """A secret's file."""
    (tmp_path / "password").write_text("old\n")
    return tmp_path / "password"


def test_a_new_secret_is_read_without_a_restart(file: Path) -> None:
    secret = SecretFile(file)
    assert secret.get_secret_value() == "old"
    file.write_text("new\r\nold\r\n")
    assert secret.get_secret_value() == "new"


@pytest.mark.parametrize("content", [b"", b" \n", b"\xff", None], ids=repr)
def test_a_file_that_loses_its_secret_revokes_it(file: Path, content: bytes | None) -> None:
    secret = SecretFile(file)
    file.unlink() if content is None else file.write_bytes(content)
    with pytest.raises(ConnectionError, match=f"the secret {file} is empty or cannot be read"):
        secret.get_secret_value()
    file.write_text("new")
    assert secret.get_secret_value() == "new"


def test_an_optional_secret_may_be_empty_from_the_start(file: Path) -> None:
    file.write_text("")
    assert SecretFile(file).get_secret_value() == ""


def test_a_file_that_is_just_being_written_fails_no_connection(file: Path) -> None:
    secret = SecretFile(file)
    file.write_text("")
    assert asyncio.run(authenticated(secret, RefusedError, Server("old").connect)) == "old"


@pytest.mark.parametrize(
    "accepted",
    [["old"], ["new"], ["old", "new"]],
    ids=["before the server knows the new one", "afterwards", "it changes between two tries"],
)
def test_nobody_is_locked_out_while_a_password_is_replaced(file: Path, accepted: list[str]) -> None:
    file.write_text("new\nold\n")
    connecting = authenticated(SecretFile(file), RefusedError, Server(*accepted).connect)
    assert asyncio.run(connecting) == accepted[-1]


def test_a_file_that_is_changed_before_the_server_locks_nobody_out(file: Path) -> None:
    secret = SecretFile(file)
    for accepted in ("old", "new"):
        assert asyncio.run(authenticated(secret, RefusedError, Server(accepted).connect)) == accepted
        file.write_text("new\n")


@pytest.mark.parametrize("text", ["old\n", "older\nold\n"])
def test_a_password_that_is_wrong_is_refused(file: Path, text: str) -> None:
    file.write_text(text)
    for secret in (SecretFile(file), SecretStr("old")):
        with pytest.raises(RefusedError):
            asyncio.run(authenticated(secret, RefusedError, Server("another").connect))
