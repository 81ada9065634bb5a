"""A directory of secrets of one's own, laid out as infra/compose/secrets: what `ENVIRONMENT=production` asks for.

Containers read the files as users of their own. So the files are open to everybody, in a directory that only its owner
can enter.
"""

import json
import secrets
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

from quicksand.base import certificates, env_file, keys
from quicksand.base.checkout import INFRA
from quicksand.base.files import write_atomically
from quicksand.base.shared_secrets import SHARED_SECRETS
from quicksand.runtimes.docker import containers, images
from quicksand.runtimes.docker.preflight import COOKIE, ETCD, NODES, PASSWORDS, PRODUCTION, SIGNING_KEY, TOKEN_KEYS
from quicksand.stack import StackError

ETCD_HOSTS = ("etcd-1", "etcd-2", "etcd-3", "localhost")
COMMITTED = INFRA / "compose" / "secrets"
OWNER_ENTERS, EVERYBODY_ENTERS, EVERYBODY_READS = 0o700, 0o755, 0o644


def make_secrets(directory: Path) -> int:
    """Make what is missing, each password and the tokens' key at random; what is there stays. Returns how many files.

    Raises `StackError` where the directory cannot be written.
    """
    try:
        directory.mkdir(parents=True, exist_ok=True)
        directory.chmod(OWNER_ENTERS)
        missing = _missing(directory)
        with ExitStack() as undo:  # a later run would keep half of a key pair
            for file, content in missing.items():
                file.parent.mkdir(exist_ok=True)
                file.parent.chmod(EVERYBODY_ENTERS)
                undo.callback(file.resolve().unlink, missing_ok=True)
                write_atomically(file, content + "\n", mode=EVERYBODY_READS)
            undo.pop_all()
    except OSError as error:
        raise StackError(f"{error.filename} cannot be written ({error.strerror}): choose another directory") from None
    return len(missing)


def select(directory: Path) -> Path:
    """Make production with these secrets the default of every shell. Returns the .env file, or raises `StackError`."""
    env_file.write(images.OFFICIAL, {"ENVIRONMENT": PRODUCTION, "SECRETS": directory.resolve().as_posix()})
    return images.OFFICIAL


def refuse_switch(project: str, directory: Path) -> None:
    """Raises `StackError` for the committed secrets, and if new passwords would lock a stack out of its databases."""
    refuse_committed(directory)
    try:
        has_data = bool(NODES & containers.volumes(project))
    except StackError:  # no engine: the secrets are for another host
        return
    if has_data and not (directory / "postgres").exists():
        raise StackError(
            f"the databases of '{project}' have other passwords: delete them with quicksand down --volumes, or see"
            " docs/how-to/secrets.md#switching-to-another-secrets-directory"
        )


def refuse_committed(directory: Path) -> None:
    """Raises `StackError` for the checkout's own secrets."""
    if directory.resolve() == COMMITTED:
        raise StackError(
            f"what {directory} holds is development's and stays: generate production secrets"
            " (quicksand secrets ~/quicksand-secrets), and let SECRETS name their directory"
        )


def rotate_key(directory: Path, tell_services: Callable[[], None] = lambda: None) -> None:
    """Sign with a new key from now on, without a restart: services look at the directory of the public ones.

    On Swarm they do not, and `tell_services` lets them see it.

    Raises `StackError` where a key is missing, and for the committed directory: its key stays marked as development's.
    """
    refuse_committed(directory)
    private, public = directory / SIGNING_KEY, directory / TOKEN_KEYS
    for file in (private, public):
        if not file.is_file():
            raise StackError(f"there is no {file}: rotate keys where tokens are signed, and put the public ones here")
    try:
        keys.replace(private, [public], tell_services)
    except OSError as error:
        raise StackError(f"{error.filename} cannot be written ({error.strerror})") from None


def _missing(directory: Path) -> dict[Path, str]:
    files = [directory / place for place in (*PASSWORDS, COOKIE, *(shared.place for shared in SHARED_SECRETS))]
    made = {file: secrets.token_urlsafe(24) for file in files if not file.exists()}
    private, public = directory / SIGNING_KEY, directory / TOKEN_KEYS
    if not (private.exists() or public.exists()):  # one alone: tokens are signed elsewhere, or it is lost
        key = keys.new_key()
        made |= {private: json.dumps(key), public: json.dumps(keys.jwks(key))}
    pair = [directory / place for place in ETCD]
    if not any(file.exists() for file in pair):
        made |= zip(pair, certificates.new_pair("etcd", ETCD_HOSTS), strict=True)
    return made
