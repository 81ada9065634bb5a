"""Finds the engines: the packages that a service names in its manifest, and configures. See docs/how-to/templates.md.

This module reads the manifests without validating them, so that a command can start although one is wrong.
"""

from contextlib import suppress
from pathlib import Path

from quicksand.base import toml_file
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import DeclarationError

PREFIX = "quicksand_"


def pinned() -> dict[str, Path]:
    """Return the folder of each engine of the pinned version, by the engine's name."""
    return {each.parent.name: each.parent for each in sorted(KIT.glob(f"services/*/{PREFIX}*/migrations"))}


def extra_of(engine: str) -> str:
    """Return the extra of `quicksand-chassis` with which a project gets the engine's libraries."""
    return engine.removeprefix(PREFIX)


def folder(service: str, engine: str) -> Path | None:
    """Return the engine's folder: the one beside the service's own package, or else that of the pinned version."""
    own = CHECKOUT / "services" / service / engine
    return own if engine and (own / "__init__.py").exists() else pinned().get(engine)


def in_use(project: Path = CHECKOUT) -> dict[str, Path]:
    """Return the folder of each service's engine, by the service's name."""
    found = {}
    for file in sorted(project.glob("services/*/service.toml")):
        with suppress(DeclarationError):
            if (engine := toml_file.load(file).get("engine")) and (place := folder(file.parent.name, str(engine))):
                found[file.parent.name] = place
    return found


def overlays() -> dict[str, tuple[str, Path]]:
    """Return the service and the source of each Compose file that a project generates for its engines, by its path."""
    used = in_use().items() if KIT != CHECKOUT else ()
    found = ((service, pinned()[folder.name].parent.glob("*.compose.yml")) for service, folder in used)
    return {f"infra/compose/{file.name}": (service, file) for service, files in found for file in files}
