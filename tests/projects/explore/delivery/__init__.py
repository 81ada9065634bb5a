"""A food delivery of four services, as a project to plant bugs in. README.md describes its saga."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from outside.checkout import run
from outside.project import made, quicksand
from quicksand.base.checkout import KIT

HERE = Path(__file__).parent
BUGS = sorted(patch.stem for patch in HERE.glob("bugs/*.patch"))
STARTER_SERVICE = KIT / "infra" / "templates" / "starter" / "services" / "slot"
BOILERPLATE = ("pyproject.toml", "slot/__init__.py", "slot/__main__.py", "slot/migrations/__init__.py")


def build(project: Path) -> Path:
    """Write the correct project into this new directory, whose name is its stack's."""
    # The services come first, so that the project's files are generated only once.
    shutil.copytree(HERE / "services", project / "services")
    for service in (project / "services").iterdir():
        for path in BOILERPLATE:
            text = (STARTER_SERVICE / path).read_text()
            (service / path.replace("slot", service.name)).write_text(text.replace("slot", service.name))
    made(project, empty=True)
    shutil.copytree(HERE / "loadtest", project / "loadtest", dirs_exist_ok=True)
    for service in (project / "services").glob("*/service.toml"):
        quicksand(project, "new-migration", service.parent.name, "timers")
    return project


@contextmanager
def planted(project: Path, bug: str) -> Iterator[None]:
    """Inside the block, the project has this one of `BUGS`."""
    patch = str(HERE / "bugs" / f"{bug}.patch")
    run(project, "git", "apply", patch)
    try:
        yield
    finally:
        run(project, "git", "apply", "--reverse", patch)
