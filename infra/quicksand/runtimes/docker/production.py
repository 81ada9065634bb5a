"""Creates and rotates the secrets directory that `ENVIRONMENT=production` needs.

The layout is that of infra/compose/secrets. Containers read the files as other users. The files are therefore
world-readable, in a directory that only its owner can enter.
"""

import json
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

from quicksand.base import certificates, env_file, keys, passwords
from quicksand.base.checkout import INFRA
from quicksand.base.files import write_atomically
from quicksand.base.tokens import LIFETIME_SECONDS
from quicksand.runtimes.docker import containers, images
from quicksand.runtimes.docker.preflight import COOKIE, ETCD, NODES, PASSWORDS, PRODUCTION, SIGNING_KEY, TOKEN_KEYS
from quicksand.stack import StackError

ETCD_HOSTS = ("etcd-1", "etcd-2", "etcd-3", "localhost")
COMMITTED = INFRA / "compose" / "secrets"  # the development secrets, which are in git
PRIVATE_DIRECTORY, PUBLIC_DIRECTORY, PUBLIC_FILE = 0o700, 0o755, 0o644


def make_secrets(directory: Path) -> int:
    """Generate the missing passwords and keys, and return the number of new files. Raises `StackError`."""
    try:
        directory.mkdir(parents=True, exist_ok=True)
        directory.chmod(PRIVATE_DIRECTORY)
        missing = _missing(directory)
        with ExitStack() as undo:  # on failure delete the new files, or a later run would keep half of a key pair
            for file, content in missing.items():
                file.parent.mkdir(exist_ok=True)
                file.parent.chmod(PUBLIC_DIRECTORY)
                undo.callback(file.resolve().unlink, missing_ok=True)
                write_atomically(file, content + "\n", mode=PUBLIC_FILE)
            undo.pop_all()
    except OSError as error:
        raise StackError(f"{error.filename} cannot be written ({error.strerror}): choose another directory") from None
    return len(missing)


def select(directory: Path) -> Path:
    """Write ENVIRONMENT=production and this SECRETS directory into .env, and return that file. Raises `StackError`."""
    env_file.write(images.OFFICIAL, {"ENVIRONMENT": PRODUCTION, "SECRETS": directory.resolve().as_posix()})
    return images.OFFICIAL


def check_can_switch(project: str, directory: Path) -> None:
    """Raise `StackError` for the committed secrets, or if new passwords would lock a stack out of its databases."""
    reject_committed(directory)
    try:
        has_data = bool(NODES & containers.volumes(project))
    except StackError:  # no engine: the secrets are for another host
        return
    if has_data and not (directory / "postgres").exists():
        raise StackError(
            f"the databases of '{project}' have other passwords: delete them with quicksand down --volumes, or see"
            " docs/how-to/secrets.md#switching-to-another-secrets-directory"
        )


def reject_committed(directory: Path) -> None:
    """Raise `StackError` if this is the directory of development secrets that is committed to git."""
    if directory.resolve() == COMMITTED:
        raise StackError(
            f"what {directory} holds is development's and stays: generate production secrets"
            " (quicksand secrets ~/quicksand-secrets), and let SECRETS name their directory"
        )


def rotate_key(directory: Path, tell_services: Callable[[], None] = lambda: None) -> None:
    """Switch to a new signing key without a restart: the services watch the directory of public keys.

    On Swarm the services cannot watch that directory, so the callback `tell_services` delivers the new key. The
    previous key expires with its last token, and the caller must deliver that date.

    Raises `StackError` if a key is missing, and for the committed directory, whose key must stay a development key.
    """
    reject_committed(directory)
    private, public = directory / SIGNING_KEY, directory / TOKEN_KEYS
    for file in (private, public):
        if not file.is_file():
            raise StackError(f"there is no {file}: rotate keys where tokens are signed, and put the public ones here")
    try:
        keys.replace(private, [public], tell_services)
        keys.expire_previous(public, LIFETIME_SECONDS)
    except OSError as error:
        raise StackError(f"{error.filename} cannot be written ({error.strerror})") from None


def _missing(directory: Path) -> dict[Path, str]:
    made = passwords.missing(directory, *PASSWORDS, COOKIE)
    private, public = directory / SIGNING_KEY, directory / TOKEN_KEYS
    # Generate keys only if both are absent. A single file means that tokens are signed elsewhere, or a key was lost.
    if not (private.exists() or public.exists()):
        key = keys.new_key()
        made |= {private: json.dumps(key), public: json.dumps(keys.jwks(key))}
    pair = [directory / path for path in ETCD]
    if not any(file.exists() for file in pair):
        made |= zip(pair, certificates.new_pair("etcd", ETCD_HOSTS), strict=True)
    return made
