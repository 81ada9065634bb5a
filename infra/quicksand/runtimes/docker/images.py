"""Chooses the set of images to run: the official images in .env, or one of the two sets that infra/offline builds."""

import os
from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path

from quicksand.base import env_file, extras
from quicksand.base.checkout import KIT
from quicksand.base.scripts import script
from quicksand.base.services import ROOM, SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.runtimes import docker
from quicksand.runtimes.docker.containers import RISKS_CHECK
from quicksand.stack import StackError

OFFICIAL = env_file.FILE
OFFLINE = KIT / "infra" / "offline" / "images.env"
TODAY = KIT / "infra" / "offline" / "today.env"  # a second offline set with newer versions; it overrides OFFLINE
BUILT = (  # the images that a project builds itself
    *SERVICES,
    *(one.container for one in SIMULATORS.values() if one.built),
    *("postgres", "etcd", "loadtest", "tools", "explore-sagas", ROOM, "stack-jobs"),
    *(() if "monitoring" in extras.chosen() else ("prometheus", "alertmanager", "grafana", "tempo")),
)
OPTIONAL = {"IMAGE_GRAFANA": "grafana", "IMAGE_TEMPO": "tracing"}  # image variable -> the profile that needs it
BUILD = "infra/offline/build"


@dataclass(frozen=True)
class Images:
    """A set of images: the env files that name them, and a description of their origin for messages."""

    files: tuple[Path, ...]
    where: str

    @property
    def variables(self) -> dict[str, str]:
        """The merged variables of the env files."""
        return env_file.read(*self.files)

    @property
    def required(self) -> list[str]:
        """The images that make the set complete. Base images count, because `up` always builds."""
        values = self.variables
        profiles = values.get("COMPOSE_PROFILES", "").split(",")
        unwanted = {name for name, profile in OPTIONAL.items() if profile not in profiles}
        return [value for name, value in values.items() if name.startswith("IMAGE_") and name not in unwanted]

    @property
    def effective(self) -> dict[str, str]:
        """The variables as Compose sees them: the shell overrides the files."""
        return self.variables | os.environ

    @property
    def options(self) -> list[str]:
        """The options that pass the env files to `docker compose`."""
        return [arg for file in self.files for arg in ("--env-file", str(file))]


SETS = {  # keyed by the value of IMAGE_SET
    "official": Images((OFFICIAL,), "the official images"),
    "debian13": Images((OFFICIAL, OFFLINE), "the images of infra/offline"),
    "today": Images((OFFICIAL, OFFLINE, TODAY), "today's images of infra/offline"),
}


def choose() -> Images:
    """Return the set that IMAGE_SET names, or the first complete one, or the official one. Asks no registry."""
    if name := os.environ.get("IMAGE_SET"):
        if name not in SETS:
            raise StackError(f"IMAGE_SET={name} is invalid: choose one of {', '.join(SETS)}")
        return SETS[name]
    here = _here()
    for one in SETS.values():
        if all(file.exists() for file in one.files) and here.issuperset(map(_listed, one.required)):
            return replace(one, where=f"{one.where}, which are here")
    return SETS["official"]


def missing(wanted: Iterable[str]) -> list[str]:
    """Return those of the images that the engine lacks, sorted."""
    here = _here()
    return sorted({image for image in wanted if _listed(image) not in here})


def offline_build(image: str) -> str:
    """Return the command that builds an image of an offline set, or an empty string for any other image."""
    for file, arguments in ((OFFLINE, ""), (TODAY, " today")):
        if file.exists() and image in env_file.read(file).values():
            return script(BUILD) + arguments
    return ""


def in_use(running: Iterable[str]) -> Images | None:
    """Return the set that these images belong to, in any version. A stack keeps the set that wrote its data."""
    here = {_repository(image) for image in running}
    for one in reversed(SETS.values()):  # most specific set first; each set is recognized by its last env file
        last = env_file.read(one.files[-1])
        if here & {_repository(image) for name, image in last.items() if name.startswith("IMAGE_")}:
            return replace(one, where=f"{one.where}, which it runs on already")
    return None


def is_built(project: str, name: str) -> bool:
    """Whether the engine has this image of the project."""
    return bool(docker.run("image", "ls", "--quiet", f"{project}-{name}").strip())


def remove_built(project: str) -> None:
    """Remove the images that the project has built, which no other project can use."""
    built = {f"{project}-{name}" for name in (*BUILT, "test", RISKS_CHECK)}  # no release publishes the last two
    here = [row["ID"] for row in docker.rows("image", "ls") if row["Repository"] in built]
    if here:
        docker.run("image", "rm", "--force", *here)


def _here() -> set[str]:
    rows = docker.rows("image", "ls", "--digests")
    return {f"{row['Repository']}{mark}" for row in rows for mark in (f":{row['Tag']}", f"@{row.get('Digest')}")}


def tagged(image: str) -> str:
    """Strip the digest from a reference such as `redis:8.2.10@sha256:..`."""
    return image.partition("@")[0]


def _listed(image: str) -> str:
    """Return the name under which the engine lists an image. An image pulled by digest has no tag."""
    name, at, digest = image.removeprefix("docker.io/").removeprefix("library/").partition("@")
    if ":" not in name.rpartition("/")[2]:
        name += ":latest"
    return f"{_repository(name)}@{digest}" if at else name


def _repository(image: str) -> str:
    return tagged(image).rpartition(":")[0]
