"""Whether the stack runs on external servers, and the services' settings for those: docs/how-to/external-servers.md."""

import os
from collections.abc import Mapping

from quicksand.base import env_file, login
from quicksand.base.errors import StackError

DIRECTORY = "OWN_SERVERS"
CERTIFICATES = "/certificates/"  # where containers see the directory's folder of that name


def _directory(given: Mapping[str, str]) -> str | None:
    """Return the value of OWN_SERVERS. For `os.environ`, .env is read too, as Compose does."""
    return (login.given(DIRECTORY) if given is os.environ else given).get(DIRECTORY)


def in_use(given: Mapping[str, str] = os.environ) -> bool:
    """Whether servers are external: OWN_SERVERS is set, or only QS_DATABASE_HOSTS names a remote stack's database."""
    described = given.get("EDGE_URL") and given.get("QS_DATABASE_HOSTS") and not given.get("POSTGRES_PRIMARY")
    return bool(_directory(given) or described)


def variables(service: str | None = None, given: Mapping[str, str] = os.environ) -> dict[str, str]:
    """Return the environment, overridden by servers.env and then by the service's own file. Raises `StackError`."""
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
