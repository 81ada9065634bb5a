"""Rotates passwords and the token signing key of a running stack, without locking any client out.

Postgres and RabbitMQ store only one password per user, so the services get the new password first, and try both the old
and the new. Redis accepts both passwords, and the services accept tokens signed with either key.

1. The services get the new public key. Redis also accepts the new passwords.
2. Each password file gets the new password as its first line, above the old one. The services reread it.
3. Postgres and RabbitMQ get the new passwords, and so does every server's configuration for its next start.
4. The old password is removed from each file, and from Redis.
5. Tokens are signed with the new key. This comes last, so that a rerun does not invalidate tokens in use.

An interruption at any step is safe: the next run starts from the current content of the files.
"""

import json
import os
import time
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from hashlib import sha256
from pathlib import Path

from quicksand.base import passwords
from quicksand.base.errors import StackError
from quicksand.base.keys import RELOAD_SECONDS
from quicksand.base.locks import try_lock
from quicksand.base.services import ROOM, SIDECARS
from quicksand.stack.stack import Stack

TOKENS = "tokens"
KINDS = (TOKENS, *dict.fromkeys(path.partition("/")[0] for path in passwords.FILES.values()))  # postgres, rabbitmq, ..
# The password files of sidecars' roles. They are not rotated, because the stack does not administer that Postgres
# server.
EXTERNAL = {passwords.FILES[f"{name}_{kind}"] for name in SIDECARS for kind in ("app", "owner")}
Lines = Mapping[str, list[str]]  # maps a file's relative path to its lines: the new password, then the old ones


def rotate(stack: Stack, kinds: Collection[str]) -> None:
    """Rotate the secrets of these kinds, and of any kind whose rotation was interrupted. Raises `StackError`."""
    directory = stack.own_secrets
    with _rotation_lock(directory):
        for user in passwords.FILES:
            passwords.read(directory, user)  # raises if servers and services would parse the file differently
        found = {path: read(directory / path) for path in passwords.FILES.values()}
        wanted = {*kinds, *(_kind(path) for path, lines in found.items() if len(lines) > 1)}
        old = {path: lines for path, lines in found.items() if _kind(path) in wanted and path not in EXTERNAL}
        replace = partial(_replace, stack, directory, old) if old else stack.tell_services
        if TOKENS in kinds:
            stack.rotate_key(replace)
        else:
            replace()
    if ROOM in stack.names():  # the control room reads passwords and the key only at startup
        stack.restart(ROOM)


def _replace(stack: Stack, directory: Path, old: Lines) -> None:
    """Replace the passwords in `old` with new random ones: steps 1 to 4 above, apart from the key."""
    new, kinds = {path: passwords.new() for path in old}, set(map(_kind, old))
    _update_redis(stack, new)
    write(directory, {path: [password, *old[path]] for path, password in new.items()})
    stack.tell_services()
    time.sleep(RELOAD_SECONDS)  # let clients that have just read the old file finish connecting
    _update_postgres(stack, new)
    _update_rabbitmq(stack, new)
    stack.tell_servers(kinds)
    write(directory, {path: [password] for path, password in new.items()})
    stack.tell_services()
    stack.tell_exporters(kinds)
    _update_redis(stack, new, "resetpass")


@contextmanager
def _rotation_lock(directory: Path) -> Iterator[None]:
    """Hold the rotation lock. Concurrent rotations could leave files and servers with different passwords."""
    with try_lock(directory / ".rotation") as held:
        if not held:
            raise StackError(f"another command replaces the secrets in {directory}: wait until it has ended")
        yield


def is_current(directory: Path, deployed: Mapping[str, str]) -> bool:
    """Whether a cluster's secrets come from this directory, even during a rotation. Raises `StackError`.

    `deployed` maps relative paths to the cluster's content. The check matters because deploying from an outdated copy
    of the directory would bring old secrets back.
    """

    def matches(path: str, content: str) -> bool:
        ours = read(directory / path)
        if path in passwords.FILES.values():
            return bool({*ours} & {line.strip() for line in content.splitlines()})
        # The ids of the public keys, the newest first.
        own, theirs = ([key["kid"] for key in json.loads(text)["keys"]] for text in ("".join(ours), content))
        # The second case accepts two interrupted rotations, which leave each side a new key that has never signed.
        return theirs[0] in own or (own[0] not in theirs and theirs[-1] in own)

    try:
        return all(matches(path, content) for path, content in deployed.items())
    except ValueError, LookupError, TypeError:
        return False


def read(file: Path) -> list[str]:
    """Return a file's password, followed by the old ones if a rotation was interrupted. Raises `StackError`."""
    try:
        return [line.strip() for line in file.read_text(encoding="utf-8").splitlines() if line.strip()]
    except OSError as error:
        raise StackError(f"{file} cannot be read ({error.strerror})") from None


def write(directory: Path, passwords: Lines) -> None:
    """Overwrite password files in place, because a bind mount would keep showing the old file after a rename.

    A reader never sees an empty file. Raises `StackError` if a file cannot be written.
    """
    for path, lines in passwords.items():
        try:
            with (directory / path).open("r+") as file:
                file.write("\n".join(lines) + "\n")
                file.truncate()
                os.fsync(file.fileno())  # make the password durable before any server requires it
        except OSError as error:
            raise StackError(f"{error.filename} cannot be written ({error.strerror})") from None


def _kind(path: str) -> str:
    return path.partition("/")[0]


def _by_user(kind: str, passwords: Mapping[str, str]) -> dict[str, str]:
    """Select the passwords of one server, keyed by user name."""
    return {Path(path).name: password for path, password in passwords.items() if _kind(path) == kind}


def _update_postgres(stack: Stack, passwords: Mapping[str, str]) -> None:
    """Change the roles' passwords. To keep them secret, the SQL is not logged, and is passed through stdin."""
    if roles := _by_user("postgres", passwords):
        quiet = (
            "SET log_statement = 'none'; SET log_min_duration_statement = -1; SET log_min_error_statement = 'panic';"
        )
        changes = (f"ALTER ROLE {role} PASSWORD '{password}';" for role, password in roles.items())
        script = "\n".join([quiet, "BEGIN;", *changes, "COMMIT;"])
        stack.execute("psql", "-X", "-q", "-v", "ON_ERROR_STOP=1", stdin=script)


def _update_rabbitmq(stack: Stack, passwords: Mapping[str, str]) -> None:
    for name, password in _by_user("rabbitmq", passwords).items():
        stack.control("rabbitmq", "change_password", name, stdin=f"{password}\n")


def _update_redis(stack: Stack, passwords: Mapping[str, str], *before: str) -> None:
    """Add these passwords to Redis' users, after the ACL rules in `before`. Only hashes are on the command line."""
    for name, password in _by_user("redis", passwords).items():
        stack.control("redis", "ACL", "SETUSER", name, *before, f"#{sha256(password.encode()).hexdigest()}")
