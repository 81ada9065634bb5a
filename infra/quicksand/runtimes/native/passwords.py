"""Generates a stack's random passwords on the first `up`, in files of mode 0600 below the stack's directory.

The originals are `postgres/<role>`, `rabbitmq/<user>`, `redis/<user>`, `patroni/api`, and `<simulator>/<name>` for
secrets shared with a simulator. Each process gets copies of only the secrets that it needs, in `for/<process>` (its
QS_SECRETS_DIR). Each copy is named after the setting that it provides.
"""

from pathlib import Path

from quicksand.base.passwords import FILES, RABBITMQ_USERS, missing, of_service, read
from quicksand.base.services import SERVICES
from quicksand.base.shared_secrets import SHARED_SECRETS
from quicksand.runtimes.native.layout import Layout, write


def generate(layout: Layout) -> None:
    """Create the missing passwords, and distribute all of them. Existing passwords stay."""
    layout.secrets.mkdir(mode=0o700, parents=True, exist_ok=True)
    for file, new in missing(layout.secrets).items():
        write(file, new)
    for user in FILES:  # validate each file: reading raises if servers and services would parse it differently
        password(layout, user)
    distribute(layout)
    for shared in SHARED_SECRETS:
        for process in (shared.simulator.name, *shared.services):
            write(directory(layout, process) / shared.name, (layout.secrets / shared.place).read_text())


def distribute(layout: Layout) -> None:
    """Copy each process's password files into its directory, including old passwords during a rotation."""
    needs = {service: of_service(service) for service in SERVICES}
    needs |= {f"migrate-{service}": {"owner_password": f"{service}_owner"} for service in SERVICES}
    needs["topology"] = {f"{user}_password": user for user in RABBITMQ_USERS}
    for process, files in needs.items():
        for name, owner in files.items():
            write(directory(layout, process) / name, (layout.secrets / FILES[owner]).read_text())


def changed_since(layout: Layout, stamp: Path) -> bool:
    """Whether a password's file was written after the file `stamp`."""
    return any((layout.secrets / name).stat().st_mtime >= stamp.stat().st_mtime for name in FILES.values())


def password(layout: Layout, user: str) -> str:
    """Return the password of a database role, a broker user, `patroni`, `redis`, or a Redis user (`NAME_redis`)."""
    return read(layout.secrets, user)


def directory(layout: Layout, process: str) -> Path:
    """The process's QS_SECRETS_DIR."""
    return layout.secrets / "for" / process
