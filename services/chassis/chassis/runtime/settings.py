"""Typed, frozen settings from the environment and from secret files.

A variable is named `QS_` plus the field's name. For a field of a group, the group's name comes first:
`database.pool_size` is `QS_DATABASE_POOL_SIZE`. A secret may also be a file in `QS_SECRETS_DIR` that is named like its
field (`database_password`). A missing, malformed or unknown variable prevents the start; the error message names the
variable.

Settings never change, except for a secret in a file: each new connection reads the file again, so that a password can
be rotated without a restart. Until the server has the new password, the file holds the old password in a second line.
"""

import os
from collections.abc import Awaitable, Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, Literal, Self

from pydantic import BaseModel, ConfigDict, Field, SecretStr, ValidationError, model_validator
from pydantic.fields import FieldInfo
from pydantic_settings import BaseSettings, SettingsConfigDict

PREFIX = "QS_"
DEV_SECRET_MARK = "dev-only-"  # noqa: S105  a mark, not a secret


class SettingsError(SystemExit):
    """The settings are invalid. The process prints one line without a traceback, and exits with status 1."""


def secrets_directory() -> Path:
    return Path(os.environ.get(f"{PREFIX}SECRETS_DIR", "/run/secrets"))


def _read_secret(path: Path) -> str:
    return path.read_text(encoding="utf-8-sig").strip()


class RevokedSecretError(ConnectionError):
    """A secret's file has lost its secret. As a `ConnectionError`, it is retried like an outage of the server."""


class SecretFile(SecretStr):
    """A secret that is read from its file each time. Emptying or deleting the file revokes the secret."""

    def __init__(self, path: Path) -> None:
        super().__init__(_read_secret(path))
        self._path = path
        self.accepted = ""  # the last password that a server has accepted

    def get_secret_value(self) -> str:
        """Return the first line. Raises `RevokedSecretError` for a revoked secret, as "" would match an empty guess."""
        if lines := self.lines:
            return lines[0]
        if self._secret_value:
            raise RevokedSecretError(f"the secret {self._path} is empty or cannot be read: put a secret into that file")
        return ""

    @property
    def lines(self) -> list[str]:
        """The secrets that the file has now. A file that cannot be read has none."""
        try:
            text = _read_secret(self._path)
        except OSError, UnicodeError:
            return []
        self._secret_value = text or self._secret_value
        return _lines(text)

    @property
    def candidates(self) -> list[str]:
        """The passwords to try, in order: the current one, the previous ones, and the current one again.

        The current password is tried again because the server may switch to the new password between two attempts.
        Without a file, the last passwords are tried: only the server can revoke them.
        """
        lines = self.lines or _lines(self._secret_value) or [""]
        known = dict.fromkeys([*lines, *filter(None, [self.accepted])])
        return [*known, next(iter(known))] if len(known) > 1 else [*known]


def _lines(text: str) -> list[str]:
    return [line for line in map(str.strip, text.splitlines()) if line]


async def authenticated[T](secret: SecretStr, refusal: type[Exception], connect: Callable[[str], Awaitable[T]]) -> T:
    """Connect with the password that the server accepts now. Raises `refusal` if the server accepts none."""
    if not isinstance(secret, SecretFile):
        return await connect(secret.get_secret_value())
    *others, last = secret.candidates
    for password in others:
        with suppress(refusal):
            connection = await connect(password)
            secret.accepted = password
            return connection
    connection = await connect(last)
    secret.accepted = last
    return connection


class SettingsGroup(BaseModel):
    """The base of a group of settings, as a frozen pydantic model.

    The field that holds the group must have a one-word name, because that name becomes part of the variables' names:
    with `redis: RedisSettings`, the field `host` is `QS_REDIS_HOST`.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    @classmethod
    def of(cls, **known: Any) -> Self:
        """Return a default for the group, with the fields in `known` preset. The environment supplies the others."""
        return cls.model_construct(**known)


class CheckedSettings(BaseSettings):
    """The base of frozen settings that are read from `QS_*` variables, and validated together.

    A `SecretStr` may also come from a file in `QS_SECRETS_DIR` that is named like its field, such as
    `database_password`. With `ENVIRONMENT=production`, the development secrets are rejected.
    """

    model_config = SettingsConfigDict(
        env_prefix=PREFIX,
        env_nested_delimiter="_",
        env_nested_max_split=1,
        nested_model_default_partial_update=True,
        frozen=True,
        extra="ignore",
    )

    environment: Literal["development", "production"] = Field(
        default="development",
        validation_alias="ENVIRONMENT",
        description="`development` or `production`, which rejects the committed secrets",
    )

    @classmethod
    def load(cls) -> Self:
        """Read and validate all settings. Raises `SettingsError`, which names each invalid or missing variable."""
        try:
            return cls(**_secret_files(cls, secrets_directory()))
        except ValidationError as error:
            raise SettingsError(format_errors(cls, error)) from None

    @model_validator(mode="after")
    def refuse_dev_secrets_in_production(self) -> Self:
        """Reject the development secrets in production, because they are public in the repository."""
        if self.environment == "production":
            for path, _ in _fields(type(self)):
                value: Any = self
                for name in path:
                    value = getattr(value, name)
                if isinstance(value, SecretStr) and DEV_SECRET_MARK in value.get_secret_value():
                    raise ValueError(f"{'_'.join(path)} is a development secret; put your own secret into its file")
        return self


class BaseProcessSettings(CheckedSettings):
    """The settings of every service and simulator. Its `load` also rejects unknown `QS_*` variables."""

    log_level: Literal["debug", "info", "warning", "error"] = Field(
        default="info", description="`debug`, `info`, `warning` or `error`"
    )
    http_host: str = Field(default="127.0.0.1", description="the address to listen on")
    http_port: int = Field(ge=1, le=65535, description="the port of the HTTP API")

    @classmethod
    def load(cls) -> Self:
        """Read and validate all settings. Raises `SettingsError` that names each wrong, missing or unknown variable."""
        known = {_variable(cls, path) for path, _ in _fields(cls)} | {f"{PREFIX}SECRETS_DIR"}
        known.add(f"{PREFIX}CORS_ORIGINS")  # the reverse proxy's variable, which a service may inherit from the shell
        if unknown := sorted(name for name in os.environ if name.startswith(PREFIX) and name not in known):
            raise SettingsError(f"unknown setting {', '.join(unknown)}: remove it or correct its spelling")
        return super().load()


def _fields(model: type[BaseModel]) -> Iterator[tuple[tuple[str, ...], FieldInfo]]:
    """Yield all fields with their paths, including the fields of groups."""
    for name, info in model.model_fields.items():
        if isinstance(info.annotation, type) and issubclass(info.annotation, SettingsGroup):
            yield from (((name, *path), inner) for path, inner in _fields(info.annotation))
        else:
            yield (name,), info


def _variable(cls: type[BaseSettings], path: tuple[str, ...]) -> str:
    info = cls.model_fields.get(path[0])
    if info is not None and isinstance(info.validation_alias, str):
        return info.validation_alias
    return f"{PREFIX}{'_'.join(path).upper()}"


def _secret_files(cls: type[BaseSettings], directory: Path) -> dict[str, Any]:
    """Read the secrets that are in files. A variable in the environment takes precedence over a file.

    pydantic-settings' `NestedSecretsSettingsSource` is not used, because it keeps a file's text and forgets its path,
    so that a password could not be replaced without a restart. It also lets a file set any field, not only a secret.
    """
    found: dict[str, Any] = {}
    for path, info in _fields(cls):
        file = directory / "_".join(path)
        if info.annotation is SecretStr and _variable(cls, path) not in os.environ and file.is_file():
            try:
                secret = SecretFile(file)
            except OSError as error:
                raise SettingsError(f"the secret {file} cannot be read ({error.strerror}): correct its mode") from None
            except UnicodeError:
                raise SettingsError(f"the secret {file} is not UTF-8: save it as UTF-8") from None
            if len(path) == 1:
                found[path[0]] = secret
            else:
                found.setdefault(path[0], {})[path[1]] = secret
    return found


def format_errors(cls: type[BaseSettings], error: ValidationError, group: str = "") -> str:
    """Describe a validation error, naming each wrong variable. Pass `group` if only that group was validated."""
    secrets = {path for path, info in _fields(cls) if info.annotation is SecretStr}
    problems = []
    for problem in error.errors():
        path = tuple(map(str, (group, *problem["loc"]) if group else problem["loc"]))
        message = problem["msg"].removeprefix("Value error, ")
        if problem["type"] == "missing":
            where = f" (or a file '{'_'.join(path)}' in {PREFIX}SECRETS_DIR)" if path in secrets else ""
            message = f"is not set{where}"
        problems.append(f"{_variable(cls, path)} {message}" if path else message)
    return f"wrong settings: {'; '.join(problems)}"
