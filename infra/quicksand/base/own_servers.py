"""Settings for a stack whose Postgres, RabbitMQ and Redis the user provides: docs/how-to/external-servers.md."""

import os
from collections.abc import Mapping

from quicksand.base import env_file
from quicksand.base.errors import StackError

DIRECTORY = "OWN_SERVERS"  # this variable names a directory with servers.env, and optional SERVICE.env files
CERTIFICATES = "/certificates/"  # where containers mount the subdirectory `certificates` of that directory


def _directory(given: Mapping[str, str]) -> str | None:
    """Return the value of OWN_SERVERS. For `os.environ`, .env is read too, as Compose does."""
    return (env_file.settings() if given is os.environ else given).get(DIRECTORY)


def in_use(given: Mapping[str, str] = os.environ) -> bool:
    """Whether the servers are external.

    They are if OWN_SERVERS is set, or if EDGE_URL names a remote stack whose database is given by QS_DATABASE_HOSTS
    instead of POSTGRES_PRIMARY.
    """
    described = given.get("EDGE_URL") and given.get("QS_DATABASE_HOSTS") and not given.get("POSTGRES_PRIMARY")
    return bool(_directory(given) or described)


def variables(service: str | None = None, given: Mapping[str, str] = os.environ) -> dict[str, str]:
    """Return `given`, overridden by servers.env and then by SERVICE.env. Raises `StackError`."""
    if not (named := _directory(given)):
        return dict(given)
    directory = env_file.path(named)
    files = [directory / "servers.env"]
    if service and (own := directory / f"{service}.env").exists():
        files.append(own)
    try:
        found = {**given, **env_file.read(*files, shell=given)}
    except StackError as error:
        if files[0].is_file():
            raise
        raise StackError(f"{error}: correct {DIRECTORY}, or the file") from None
    for name, value in found.items():
        if name.endswith("_FILE") and value.startswith(CERTIFICATES):
            found[name] = f"{directory}{value}"
    return found
