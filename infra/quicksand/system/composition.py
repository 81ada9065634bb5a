"""Runs a service's `app.py` with development settings. Of all addresses in them, only the database's is real."""

import json
import os
import runpy
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from jwt.algorithms import ECAlgorithm
from pydantic_core import to_json

from chassis.data import DatabaseSettings
from chassis.http.keys import ALGORITHM, AUDIENCE
from chassis.runtime import SettingsError
from chassis.service import Service
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import ADDRESSES, SERVICES
from quicksand.system.network import NOWHERE

SECRET = "dev-only-in-process"  # noqa: S105  no real server accepts it
NEVER = 2**33  # a Unix time in the far future, at which tokens expire


class Secrets:
    """Fills a directory of secrets, and signs tokens that the services accept."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        key = ec.generate_private_key(ec.SECP256R1())
        self._key = jwt.PyJWK(ECAlgorithm.to_jwk(key, as_dict=True))
        self._tokens: dict[bytes, str] = {}
        public = ECAlgorithm.to_jwk(key.public_key(), as_dict=True) | {"kid": "system"}
        (directory / "token_keys.json").write_text(json.dumps({"keys": [public]}))
        for name in ("broker_password", "redis_password", "webhook_secret"):
            (directory / name).write_text(SECRET)

    def token(self, user: str, scope: str, claims: Mapping[str, object] | None = None) -> str:
        payload = to_json({"sub": user, "scope": scope, "aud": AUDIENCE, "exp": NEVER, **(claims or {})})
        if payload not in self._tokens:
            self._tokens[payload] = jwt.encode(json.loads(payload), self._key, ALGORITHM, headers={"kid": "system"})
        return self._tokens[payload]


def compose(name: str, database: DatabaseSettings, secrets: Secrets) -> Service:
    """Run the service's `app.py`, and return its new, unopened `Service`. Raises `StackError`."""
    declared = SERVICES[name].variables(**ADDRESSES)
    variables = {
        **{key: value for key, value in declared.items() if not key.startswith(("QS_TOKEN_", "QS_DATABASE_"))},
        **getattr(PROJECT.module("fakes"), "SETTINGS", {}).get(name, {}),
        "QS_SECRETS_DIR": str(secrets.directory),
        "QS_HTTP_PORT": "8080",
        "QS_INTERNAL_PORT": "8081",
        "QS_BROKER_HOST": NOWHERE,
        "QS_REDIS_HOST": NOWHERE,
        "QS_DATABASE_HOSTS": database.hosts,
        "QS_DATABASE_NAME": database.name,
        "QS_DATABASE_USER": database.user,
        "QS_DATABASE_PASSWORD": database.password.get_secret_value(),
    }
    try:
        with _environment(variables):
            service: Service = runpy.run_module(f"{name}.app")["service"]
    except SettingsError as error:
        advice = f'set SETTINGS = {{"{name}": {{"QS_..": ".."}}}} in loadtest/{PROJECT.package}/fakes.py'
        raise StackError(f"{name} cannot start ({error}): {advice}") from None
    except Exception as error:
        raise StackError(f"services/{name}/{name}/app.py cannot be run: {type(error).__name__}: {error}") from error
    return service


@contextmanager
def _environment(variables: Mapping[str, object]) -> Iterator[None]:
    """Set these variables during the block, and hide the shell's QS_ settings, which may have real keys and hosts."""
    before = dict(os.environ)
    for name in before:
        if name.startswith("QS_") or name in ("ENVIRONMENT", "FAULT"):
            del os.environ[name]
    os.environ.update({name: str(value) for name, value in variables.items()})
    try:
        yield
    finally:
        os.environ.clear()
        os.environ.update(before)
