"""PostgreSQL helpers for both modes: two nodes under Patroni (patroni.py), or a plain pair (pair.py).

If root starts the stack, the nodes run as the user `postgres`, because Postgres refuses to run as root. Otherwise they
run as the current user.
"""

import os
import re
import shutil
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from quicksand.base import programs
from quicksand.base.checkout import INFRA, KIT
from quicksand.base.ports import HOST
from quicksand.base.scripts import script
from quicksand.runtimes.native import jobs
from quicksand.runtimes.native.layout import Layout, write
from quicksand.runtimes.native.plan import Plan
from quicksand.stack import StackError, probes

PAIR = PRIMARY, REPLICA = "postgres-primary", "postgres-replica"  # without Patroni: fixed roles
NODES = ("postgres-1", "postgres-2")  # under Patroni: either may be the primary
STREAMS = "SELECT count(*) > 0 FROM pg_stat_replication WHERE sync_state = 'sync' AND state = 'streaming'"
CONFIGURATION = INFRA / "postgres"
# The configuration files by name. A project has only the generated ones; the rest come from Quicksand's files (`KIT`).
FILES = {file.name: file for folder in (KIT / "infra" / "postgres", CONFIGURATION) for file in folder.glob("*.*")}
SQL = [FILES[name] for name in sorted(FILES) if name.endswith(".sql")]
INSTALLED = Path("/usr/lib/postgresql")  # Debian installs each major version in a subdirectory


def user() -> str | None:
    """Return the user that the server runs as, or `None` for the current one."""
    return "postgres" if os.geteuid() == 0 else None


def binaries(layout: Layout | None = None) -> Path:
    """Return the bin directory of the version that created the stack's databases, or else of the newest version.

    Raises `StackError` if that version is not installed.
    """
    found = {path.parent.name: path for path in INSTALLED.glob("*/bin") if (path / "postgres").exists()}
    if not found:
        raise StackError(f"PostgreSQL is not installed: run {script('infra/native/bootstrap')}")
    newest = max(found, key=lambda version: int(re.sub(r"\D", "", version) or 0))
    wanted = (_version(layout) if layout else "") or newest
    if layout and wanted not in found:
        raise StackError(
            f"the databases in {layout.root} were made by PostgreSQL {wanted}, and this machine has {newest}:"
            f" install postgresql-{wanted}, or choose another STACK. With both versions installed,"
            " quicksand up --upgrade postgres moves them to the newer one (docs/how-to/server-upgrades.md)"
        )
    return found[wanted]


def nodes(plan: Plan) -> tuple[str, str]:
    return NODES if plan.patroni else PAIR


def primary_first(plan: Plan) -> tuple[str, str]:
    """Return both nodes, the current primary first. Without a primary, they are ordered by name."""
    first, second = nodes(plan)
    return (second, first) if plan.patroni and _is_primary(plan, second) else (first, second)


def primary(plan: Plan) -> str:
    """Return the current primary. Raises `StackError` if there is none."""
    first, _ = primary_first(plan)
    if plan.patroni and not _is_primary(plan, first):
        raise StackError("no Postgres node is the primary: see quicksand status; after a loss it takes up to 20 s")
    return first


def hosts(plan: Plan) -> str:
    """Return both nodes' addresses for the services, which find the primary themselves."""
    return ",".join(f"{HOST}:{plan.ports[node]}" for node in nodes(plan))


def cluster(layout: Layout, node: str) -> Path:
    """Return a node's PGDATA. It is a subdirectory of the working directory, so that it can be deleted as a whole."""
    return layout.data(node) / "cluster"


def _version(layout: Layout) -> str:
    """Return the major version that created the databases, or an empty string if there are none."""
    places = ("cluster", "successor", "restored")  # a restore or an upgrade leaves one of the latter to go live
    files = (layout.data(node) / place / "PG_VERSION" for place in places for node in (*NODES, *PAIR))
    return next((file.read_text().strip() for file in files if file.exists()), "")


def has_data(layout: Layout) -> bool:
    """Whether any node has a database, live or set aside."""
    return any(any(layout.data(node).glob("*/PG_VERSION")) for node in (*NODES, *PAIR))


def remove_lock_files(layout: Layout) -> None:
    """Remove the lock files of killed servers. Call this only when no process of the stack is left.

    Postgres respects a lock file while any process of its user has the pid in it. That includes a killed server that
    init has not reaped yet, and a process that has got the pid after a reboot.
    """
    for node in (*NODES, *PAIR):
        for file in (
            *layout.postgres_socket(node).glob(".s.PGSQL.*.lock"),
            *layout.data(node).glob("*/postmaster.pid"),
        ):
            file.unlink(missing_ok=True)


def directory(layout: Layout, node: str) -> Path:
    """Return the directory with a node's rendered configuration."""
    return layout.config / node


def configure(layout: Layout, node: str, files: Mapping[str, str]) -> None:
    """Make the node's directories and write its configuration, readable only by the user that Postgres runs as."""
    written = {directory(layout, node) / name: text for name, text in files.items()}
    folders = {directory(layout, node) / folder for name in files for folder in Path(name).parents}
    for place in sorted({layout.data(node), layout.postgres_socket(node), *folders}):
        place.mkdir(mode=0o700, parents=True, exist_ok=True)
        own(place)
    for file, text in written.items():
        write(file, text)
        own(file)


def own(path: Path) -> None:
    """Make the user that Postgres runs as the owner of a path."""
    if owner := user():
        shutil.chown(path, owner, owner)


def create_roles(layout: Layout, plan: Plan) -> None:
    """Create databases, roles and privileges, and reload pg_hba.conf on both nodes. Idempotent: every `up` runs it."""
    for file in SQL:  # the SQL files include each other, so copy them into one directory
        layout.configure(f"roles/{file.name}", file.read_text())
    command = [*client(layout, plan, primary(plan)), "-f", layout.config / "roles" / "bootstrap.sql"]
    jobs.run(layout, "postgres-roles", command, env={"SECRETS": str(layout.secrets / "postgres")})
    for node in nodes(plan):
        with suppress(StackError):  # on a first start without Patroni, the replica does not run yet
            execute(layout, plan, "psql", "-qc", "SELECT pg_reload_conf()", node=node)


def execute(
    layout: Layout,
    plan: Plan,
    program: str,
    *arguments: str,
    node: str | None = None,
    stdin: str = "",
    timeout_seconds: float = 60.0,
) -> str:
    """Run a client program as superuser on `node` or the primary, and return its output. Raises `StackError`."""
    node = node or primary(plan)
    command, env = [*client(layout, plan, node, program), *arguments], jobs.environment(layout)
    return programs.run(command, name=f"{program} on {node}", stdin=stdin, env=env, timeout=timeout_seconds).stdout


def query_is_true(layout: Layout, plan: Plan, sql: str) -> bool:
    """Whether a query on the primary returns true within the probes' timeout."""
    try:
        return execute(layout, plan, "psql", "-Atc", sql, timeout_seconds=probes.TIMEOUT_SECONDS).strip() == "t"
    except StackError:
        return False


def streams(layout: Layout, plan: Plan) -> bool:
    """Whether one node is the primary and the other its synchronous standby."""
    return query_is_true(layout, plan, STREAMS)


def client(layout: Layout, plan: Plan, node: str, program: str = "psql") -> list[str | Path]:
    """Return the command line that runs a client program as superuser over the node's socket."""
    place = ["-h", str(layout.postgres_socket(node)), "-p", str(plan.ports[node]), "-U", "postgres"]
    return [binaries(layout) / program, *place, *(["-X", "-v", "ON_ERROR_STOP=1"] if program == "psql" else [])]


def _is_primary(plan: Plan, node: str) -> bool:
    return probes.http_ok(plan.ports[f"{node}-api"], "/primary")
