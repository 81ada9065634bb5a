"""The Secret that the chart reads. A key is a file's place in a directory of secrets, with a dot for the slash."""

from collections.abc import Mapping

from quicksand.base.passwords import FILES
from quicksand.base.shared_secrets import DEFAULT, SHARED_SECRETS

DEVELOPMENT = "infra/compose/secrets"
TOKEN_KEYS, SIGNING_KEY = "token-keys/token_keys.json", "tokens/signing_key.json"
COOKIE = "erlang/cookie"  # by which the brokers know each other. It cannot be rotated while they serve
BACKUP_CONF = "backup.conf"
REQUIRED = (*FILES.values(), "grafana/admin", TOKEN_KEYS, COOKIE, BACKUP_CONF)


def key(place: str) -> str:
    return place.replace("/", ".")


def required_keys() -> list[str]:
    """Those without which a pod of the default installation does not start."""
    return sorted(map(key, REQUIRED))


def key_of(source: str, file: str) -> str:
    """The key of a Compose secret, from its name and its file as the Compose files write them."""
    places = {shared.source: shared.place for shared in SHARED_SECRETS} | {"backup-conf": BACKUP_CONF}
    return key(places.get(source) or (file.removeprefix("${SECRETS}/") if file.startswith("${SECRETS}/") else source))


def development(sources: Mapping[str, bytes]) -> dict[str, str]:
    """The committed development secrets by key, from the checkout's files by path."""
    paths = {place: f"{DEVELOPMENT}/{place}" for place in (*REQUIRED, SIGNING_KEY) if place != COOKIE}
    paths |= {shared.place: DEFAULT.format("development") for shared in SHARED_SECRETS}
    paths[BACKUP_CONF] = "infra/compose/backup.conf"
    found = {key(place): sources[path].decode() for place, path in paths.items()}
    return dict(sorted((found | {key(COOKIE): "dev-only-erlang-cookie"}).items()))
