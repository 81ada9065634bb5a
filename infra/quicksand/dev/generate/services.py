"""Generates the configuration that derives from the service manifests: Compose, the edge, Postgres and monitoring."""

import json
import re
from pathlib import PurePath

from quicksand.base import text
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.passwords import FILES
from quicksand.base.services import HOSTED, SERVICES, Service
from quicksand.cli.environment import source_directories
from quicksand.dev.generate import compose, edge, monitoring, openapi, retries, sizing, uploads
from quicksand.dev.generate.regions import fill, own_settings

SECRETS = "infra/compose/secrets"  # the development passwords
DATABASES = "-- Generated from services/*/service.toml by `quicksand generate`: each service's database and roles.\n"
# The files to which a project can append settings, from its folder `config`.
CONFIGURABLE = ("infra/postgres/postgresql.conf", "infra/rabbitmq/rabbitmq.conf", "infra/redis/redis.conf")
# A matching file that `files` does not return is deleted as stale.
PATTERNS = [f"{SECRETS}/{server}/*" for server in ("postgres", "rabbitmq", "redis")]


def files() -> dict[str, str]:
    """Return the text of each generated file, by path."""
    routes = [route for name in SERVICES for route in openapi.routes_of(name)]
    # The text of each generated region (a marked part of a hand-written file), by file and region name.
    parts = {
        **compose.regions(),
        **edge.regions(
            retry_rules=[*retries.rules(routes)],
            openapi_bytes=len(openapi.files()[f"{openapi.PAGES}/openapi.json"]),
            upload_rules=uploads.rules(routes),
        ),
        **{path: {"own": own_settings(PurePath(path).name)} for path in CONFIGURABLE},
        "infra/postgres/pg_hba.conf": {"databases": "".join(map(_hba_lines, HOSTED.values()))},
    }
    for path, regions in sizing.regions(sizing.size()).items():
        parts.setdefault(path, {}).update(regions)
    if KIT == CHECKOUT:  # only in Quicksand's own repository: a project's pyproject.toml belongs to its user
        parts["pyproject.toml"] = {"paths": _mypy_path(), "pins": _pins(), "editable": _editable_paths()}
    filled = {path: fill((KIT / path).read_text(), regions) for path, regions in parts.items()}
    found = {
        **filled,
        **monitoring.files(),
        "infra/compose/generated.yml": compose.generated_yml(),
        "infra/compose/watch.yml": compose.watch(),
        "infra/compose/own-servers.yml": compose.own_servers(filled[compose.TOOLS]),
        "infra/postgres/services.sql": "".join([DATABASES, *map(_database_sql, HOSTED.values())]),
        **{f"{SECRETS}/{place}": f"dev-only-{place.replace('/', '-').replace('_', '-')}\n" for place in FILES.values()},
    }
    compose.check_dependencies(
        lambda path: found.get(path) or text.read((KIT if path.startswith("infra/") else CHECKOUT) / path)
    )
    return found


def _hba_lines(service: Service) -> str:
    users = (f"{service.name}_app", f"{service.name}_owner", "verifier")
    return "".join(f"host    {service.database:<14} {user:<20} samenet   scram-sha-256\n" for user in users)


def _database_sql(service: Service) -> str:
    extensions = f"\\set extensions {','.join(service.extensions)}\n" if service.extensions else ""
    return f"\n\\set service {service.name}\n\\set database {service.database}\n{extensions}\\ir service.sql\n"


def _mypy_path() -> str:
    """Return the `mypy_path` setting, with which mypy finds the repository's own packages."""
    return f"mypy_path = {json.dumps(sorted(source_directories()))}\n"


def _editable_paths() -> str:
    """Return the setting that lists the directories of an editable installation."""
    return f"dev-mode-dirs = {json.dumps(source_directories())}\n"


def _pins() -> str:
    """Return the pins of requirements-dev.txt as a dependency group, without their hashes."""
    pins = re.findall(r"^(\S+==.*?) \\$", (CHECKOUT / "requirements-dev.txt").read_text(), re.MULTILINE)
    return "".join(["locked = [\n", *(f"  {json.dumps(pin)},\n" for pin in pins), "]\n"])
