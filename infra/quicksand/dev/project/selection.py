"""Selects the generated files that a project keeps in git. The project's images get the other files at build time.

Postgres' scripts come from the pinned version of Quicksand. An *extra* is an optional group of files that a project
chooses to keep. Without the extra `monitoring`, a build stage renders the dashboards, rules and settings, and each
monitoring server's files are copied into its image instead of being mounted.
"""

import posixpath
import re
from collections.abc import Collection, Mapping

from quicksand.base import extras

POSTGRES, TOOLS = "infra/postgres/Dockerfile", "loadtest/Dockerfile"
MONITORING, JOBS = "infra/compose/monitoring.yml", "infra/compose/jobs.yml"
POSTGRES_OWN = [f"infra/postgres/{name}" for name in ("postgresql.conf", "pg_hba.conf", "services.sql")]
ALWAYS = (POSTGRES, "infra/postgres/patroni.yml", *POSTGRES_OWN)
NEVER = ("infra/postgres/", "infra/compose/secrets/etcd/")  # omitted unless in ALWAYS; only Swarm needs etcd's secrets
SHARED_SECRET = "infra/compose/shared-secret."  # noqa: S105  a path

POSTGRES_COPY = re.compile(r"^COPY (infra/postgres/(?!patroni\.yml)(?:.*\\\n)*.*\n)", re.MULTILINE)
CONTAINER = re.compile(r"^  ([\w-]+):\n(?:    .*\n)+", re.MULTILINE)
MOUNT = re.compile(r"^ *- (\.\./\S+):(\S+):ro\n", re.MULTILINE)
IMAGE = re.compile(r"^    image: (\S+)\n", re.MULTILINE)
STAGE = re.compile(r"^(?:#.*\n)*FROM ", re.MULTILINE)
BUILT = """\
    image: ${{COMPOSE_PROJECT_NAME}}-{server}
    pull_policy: never
    build:
      context: ../..
      dockerfile: loadtest/Dockerfile
      target: {server}
      args: {{IMAGE_PYTHON: "${{IMAGE_PYTHON}}", IMAGE_SERVER: "{image}"}}
      secrets: [ca, pip]
"""
RENDERING = """\
# The dashboards, rules and settings of the monitoring servers. A server's image changes only when its own files do.
FROM room AS monitoring
USER root
COPY --from=quicksand /quicksand /project/.quicksand
COPY . /project
RUN PYTHONPATH=/project/.quicksand/infra python -m quicksand.dev.generate.monitoring /monitoring
"""


def committed(files: Mapping[str, bytes], chosen: Collection[str]) -> dict[str, bytes]:
    """Return the files to commit in a project with the `chosen` extras, by path."""
    absent = (*NEVER, *(path for extra, paths in extras.PATHS.items() if extra not in chosen for path in paths))
    if SHARED_SECRET.encode() not in files["docker-compose.yml"]:
        absent += (SHARED_SECRET,)
    kept = {name: content for name, content in files.items() if name in ALWAYS or not name.startswith(absent)}
    changed = {POSTGRES: POSTGRES_COPY.sub(_from_pinned, files[POSTGRES].decode())}
    if "monitoring" not in chosen:
        changed |= _with_monitoring_images(files)
    return kept | {name: text.encode() for name, text in changed.items()}


def _from_pinned(copy: re.Match[str]) -> str:
    """Rewrite a COPY instruction to take Postgres' scripts from the pinned version, plus the project's settings."""
    pinned = f"COPY --from=quicksand --chmod=755 {copy[1].replace('infra/', '/quicksand/infra/')}"
    return pinned + (f"COPY {' '.join(POSTGRES_OWN)} {copy[1].split()[-1]}\n" if POSTGRES_OWN[0] in copy[1] else "")


def _with_monitoring_images(files: Mapping[str, bytes]) -> dict[str, str]:
    compose, stages = files[MONITORING].decode(), [RENDERING]
    for container in CONTAINER.finditer(compose):
        block, server = container.group(0, 1)
        mounts = [mount for mount in MOUNT.finditer(block) if _is_rendered(mount)]
        if mounts and (image := IMAGE.search(block)):
            copies = (f"COPY --from=monitoring /monitoring/{_source(mount)} {mount[2]}\n" for mount in mounts)
            stages.append("".join([f"FROM ${{IMAGE_SERVER}} AS {server}\n", *copies]))
            compose = compose.replace(block, block.replace(image[0], BUILT.format(server=server, image=image[1])))
    dockerfile = files[TOOLS].decode().replace("ARG IMAGE_PYTHON\n", "ARG IMAGE_PYTHON\nARG IMAGE_SERVER=scratch\n", 1)
    *_, default = STAGE.finditer(dockerfile)
    sources = "".join(f"!{path}\n" for path in ("config/scrape.yml", *extras.PATHS["monitoring"]))
    return {
        MONITORING: _unmounted(compose),
        JOBS: _unmounted(files[JOBS].decode()),
        TOOLS: dockerfile[: default.start()] + "\n".join([*stages, dockerfile[default.start() :]]),
        ".dockerignore": files[".dockerignore"].decode() + sources,
    }


def _unmounted(compose: str) -> str:
    """Remove from a Compose file the mounts of files that are rendered at build time."""
    return MOUNT.sub(lambda mount: "" if _is_rendered(mount) else mount[0], compose)


def _is_rendered(mount: re.Match[str]) -> bool:
    return f"{_source(mount)}/".startswith(extras.PATHS["monitoring"])


def _source(mount: re.Match[str]) -> str:
    return posixpath.normpath(f"infra/compose/{mount[1]}")
