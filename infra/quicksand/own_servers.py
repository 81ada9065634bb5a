"""Whether the shop runs on servers of the user's own, and what its services are told there: docs/own-servers.md."""

import os
from collections.abc import Mapping
from pathlib import Path

from quicksand.errors import StackError

DIRECTORY = "OWN_SERVERS"
CERTIFICATES = "/certificates/"  # where containers see the directory's folder of that name


def in_use(given: Mapping[str, str] = os.environ) -> bool:
    """The directory is named, or the environment describes a shop whose databases only the services' setting names."""
    described = given.get("EDGE_URL") and given.get("QS_DATABASE_HOSTS") and not given.get("POSTGRES_PRIMARY")
    return bool(given.get(DIRECTORY) or described)


def variables(service: str | None = None, given: Mapping[str, str] = os.environ) -> dict[str, str]:
    """The environment, overruled by servers.env, overruled by the service's own file. Raises `StackError`."""
    if not given.get(DIRECTORY):
        return dict(given)
    directory = Path(given[DIRECTORY]).expanduser()
    found = {**given, **_read(directory / "servers.env")}
    if service and (file := directory / f"{service}.env").exists():
        found |= _read(file)
    for name, value in found.items():
        if name.endswith("_FILE") and value.startswith(CERTIFICATES):
            found[name] = f"{directory}{value}"
    return found


def _read(file: Path) -> dict[str, str]:
    from dotenv import dotenv_values  # noqa: PLC0415  only these servers need it; pydantic-settings brings it

    try:
        with file.open(encoding="utf-8") as stream:
            return {name: value for name, value in dotenv_values(stream=stream).items() if value is not None}
    except (OSError, UnicodeError) as error:
        reason = getattr(error, "strerror", error)
        raise StackError(f"{file} cannot be read ({reason}): correct {DIRECTORY}, or the file") from None
