"""Builds and compares the chart's Secret. A key is a path in the secrets directory, with a dot for the slash."""

import base64
import os
from collections.abc import Collection, Mapping
from pathlib import Path
from secrets import token_hex
from types import MappingProxyType

from quicksand.base import backup_settings, heartbeat, passwords
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.files import write_atomically
from quicksand.base.secret_files import secret_problem
from quicksand.base.shared_secrets import DEFAULT, SHARED_SECRETS
from quicksand.runtimes.docker import preflight, production
from quicksand.runtimes.docker.preflight import COOKIE, SIGNING_KEY
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.stack import rotation

NAME = "quicksand"  # the Secret that `quicksand up` creates
DEVELOPMENT = "infra/compose/secrets"
BACKUP_CONF = "backup.conf"
HEARTBEAT = "heartbeat-url"
KEYS = (preflight.TOKEN_KEYS, SIGNING_KEY)
REQUIRED = (*preflight.SECRETS, COOKIE, BACKUP_CONF)
NONE: Mapping[str, bytes] = MappingProxyType({})


def key(path: str) -> str:
    return path.replace("/", ".")


def required_keys() -> list[str]:
    """Return the keys that the pods of a default installation need to start."""
    return sorted(map(key, REQUIRED))


def key_of(source: str, file: str) -> str:
    """Return the key for a Compose secret, given its `source` and `file` as the Compose files write them."""
    paths = {shared.source: shared.place for shared in SHARED_SECRETS} | {"backup-conf": BACKUP_CONF}
    return key(paths.get(source) or (file.removeprefix("${SECRETS}/") if file.startswith("${SECRETS}/") else source))


def development(sources: Mapping[str, bytes]) -> dict[str, str]:
    """Return the development secrets that are kept in git, by key. `sources` has the checkout's files by path."""
    paths = {path: f"{DEVELOPMENT}/{path}" for path in (*REQUIRED, SIGNING_KEY) if path != COOKIE}
    paths |= {shared.place: DEFAULT.format("development") for shared in SHARED_SECRETS}
    paths[BACKUP_CONF] = "infra/compose/backup.conf"
    found = {key(path): sources[source].decode() for path, source in paths.items()}
    return dict(sorted((found | {key(COOKIE): "dev-only-erlang-cookie"}).items()))


def contents(directory: Path, *, environment: str, deployed: Mapping[str, bytes] = NONE) -> dict[str, bytes]:
    """Build the Secret's data from the secrets directory, and the files that variables such as BACKUP_CONF name.

    `deployed` is the Secret's current data. Two kinds of its values are kept unless a file replaces them: the brokers'
    Erlang cookie, and each shared secret whose environment variable is unset. If no cookie exists, a new cookie is
    written to the directory. Raises `StackError`.
    """
    production.reject_committed(directory)
    preflight.check_secrets(directory)
    if secret_problem(COOKIE, deployed.get(key(COOKIE), b""), production=True):
        add_cookie(directory, token_hex(32))
    files = {path: directory / path for path in (*REQUIRED, SIGNING_KEY) if (directory / path).is_file()}
    files[BACKUP_CONF] = backup_settings.file_for_containers()
    if url_file := heartbeat.file():
        files[HEARTBEAT] = url_file
    forgotten = [shared.place for shared in SHARED_SECRETS if shared.variable not in os.environ]
    kept = {key(path): deployed.get(key(path), b"") for path in (COOKIE, *forgotten)}
    kept = {name: content for name, content in kept.items() if not secret_problem(name, content, production=True)}
    for shared in SHARED_SECRETS:
        file = preflight.shared_file(shared)
        is_default = file == CHECKOUT / DEFAULT.format(preflight.environment())
        if not is_default or (environment == preflight.DEVELOPMENT and not kept.get(key(shared.place))):
            files[shared.place] = file
    data = kept | {key(path): file.read_bytes() for path, file in files.items()}
    return {name: content for name, content in sorted(data.items()) if content.strip()}


def stored(cluster: Cluster, name: str) -> dict[str, bytes]:
    """The data of the cluster's Secret; empty if there is none. Raises `StackError`."""
    found = cluster.get("secret", name) if name else []
    return {key: base64.b64decode(value) for row in found for key, value in row.get("data", {}).items()}


def first_outdated(data: Mapping[str, bytes], directory: Path, folders: Collection[str]) -> str:
    """Return the first file in these folders that does not match the Secret's data, or "". Raises `StackError`."""
    for path in (*passwords.FILES.values(), preflight.TOKEN_KEYS, COOKIE):
        file, content = directory / path, data.get(key(path))
        if content and file.exists() and path.partition("/")[0] in folders:
            if path == COOKIE:
                if content.strip() != file.read_bytes().strip():
                    return path
            elif not rotation.is_current(directory, {path: content.decode()}):
                return path
    return ""


def is_current(data: Mapping[str, bytes], directory: Path) -> bool:
    """Whether the Secret was made from this directory, even during a rotation. Raises `StackError`."""
    paths = (*passwords.FILES.values(), preflight.TOKEN_KEYS)
    deployed = {path: data[key(path)].decode() for path in paths if key(path) in data}
    return bool(deployed) and rotation.is_current(directory, deployed)


def manifest(name: str, data: Mapping[str, bytes]) -> dict[str, object]:
    encoded = {key: base64.b64encode(content).decode() for key, content in data.items()}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "data": encoded}


def add_cookie(directory: Path, cookie: str) -> None:
    """Write the Erlang cookie to the directory, unless it already has one. Raises `StackError`."""
    file = directory / COOKIE
    try:
        if not file.exists():
            file.parent.mkdir(exist_ok=True)
            write_atomically(file, cookie + "\n")
    except OSError as error:
        raise StackError(
            f"{file} is missing and cannot be written ({error.strerror}): put a random word there"
        ) from None
