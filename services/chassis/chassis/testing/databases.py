"""Creates databases for tests, on any PostgreSQL."""

import asyncio
import importlib.util
import tomllib
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import pytest
from pydantic import SecretStr, ValidationError
from sqlalchemy import make_url
from sqlalchemy.exc import ArgumentError

from chassis.data import Database, DatabaseSettings
from chassis.data.cluster import Cluster
from chassis.data.connect import Connector
from chassis.data.errors import DRIVER_ERRORS
from chassis.messaging.publishing.outbox import Declared
from chassis.schema.migrations import upgrade
from chassis.service.settings import ServiceSettings, SidecarSettings
from chassis.testing.provisioning import Logins, ProvisioningError, provision
from chassis.testing.transactions import UndoCommits


async def create(address: str, service: str) -> Database:
    """Create the database `test_<service>` with the service's tables. An earlier one of this name is dropped.

    `address` is postgresql://user:password@host:port. The host may be a socket's directory, with %2F for each slash.
    If the server cannot be used, the test fails with a one-line message.

    As in production, the service can emit only the events that `CONTRACT` in its `events.py` declares. The service's
    `service.toml` names the Postgres extensions, and says whether the tests use production's roles.
    """
    settings = settings_at(address, f"test_{service}").model_copy(update={"serializable": _level(service)})
    try:
        await _recreate(settings)
    except DRIVER_ERRORS as error:
        pytest.fail(
            f"user {settings.user} cannot create a database at {settings.hosts}, which TEST_DATABASE_URL names:"
            f" {type(error).__name__}: {error}",
            pytrace=False,
        )
    manifest = _manifest(service)
    extensions, roles = manifest.get("extensions", ()), manifest.get("test_with_roles", False)
    try:
        logins = await provision(settings, service, extensions, roles=roles)
    except ProvisioningError as error:
        raise pytest.fail.Exception(str(error), pytrace=False) from None
    await asyncio.to_thread(upgrade, service, Database(logins.owner))
    database = Database(logins.app)
    database.shared[Logins] = logins
    if roles:
        database.shared[UndoCommits] = UndoCommits()
    if importlib.util.find_spec(events := f"{service}.events"):
        database.shared[Declared] = Declared(getattr(importlib.import_module(events), "CONTRACT", None))
    return database


def as_owner(database: Database) -> Database:
    """Connect to a database that `create` returned, as the role that ran its migrations. The caller closes it."""
    logins = database.shared[Logins]
    assert isinstance(logins, Logins)
    return Database(logins.owner)


def _level(service: str) -> bool | None:
    """Return the value of `serializable` in the service's `settings.py`."""
    module = importlib.util.find_spec(name := f"{service}.settings") and importlib.import_module(name)
    settings = getattr(module, "Settings", ServiceSettings)
    level: bool | None = getattr(settings.model_fields["database"].default, "serializable", None)
    return bool(level) if issubclass(settings, SidecarSettings) else level


def _manifest(service: str) -> dict[str, Any]:
    """Read the `service.toml` beside the service's package. Empty if there is none."""
    for package in importlib.import_module(service).__path__:
        if (file := Path(package).with_name("service.toml")).is_file():
            return tomllib.loads(file.read_text(encoding="utf-8-sig"))
    return {}


def settings_at(address: str, name: str) -> DatabaseSettings:
    try:
        url = make_url(address)
        hosts = f"{unquote(url.host or '')}:{url.port or 5432}"
        password = SecretStr(url.password or "")
        return DatabaseSettings(hosts=hosts, name=name, user=url.username or "postgres", password=password)
    except ArgumentError, ValidationError, ValueError:
        pytest.fail("TEST_DATABASE_URL must be postgresql://user:password@host:port", pytrace=False)


async def _recreate(settings: DatabaseSettings) -> None:
    (node,) = settings.nodes
    connection = await Connector(settings.model_copy(update={"name": "postgres"}), "primary", Cluster()).open(node)
    try:
        await connection.execute(f'DROP DATABASE IF EXISTS "{settings.name}" WITH (FORCE)')
        await connection.execute(f'CREATE DATABASE "{settings.name}"')
        # Test data need not survive a crash.
        await connection.execute(f'ALTER DATABASE "{settings.name}" SET synchronous_commit = off')
    finally:
        await connection.close()
