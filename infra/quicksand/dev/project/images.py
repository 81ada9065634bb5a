"""Rewrites Quicksand's Dockerfiles and Compose files for a project, so that Docker alone fetches the pinned version.

In Quicksand's repository, images copy or mount Quicksand's code from the checkout. A project's checkout lacks that
code, so its Dockerfiles get a build stage `quicksand` that fetches the version in `quicksand.lock`.
"""

import json
import re
from pathlib import PurePosixPath

from quicksand.base import engines, simulators, workspace
from quicksand.base.checkout import IN_PROJECT_IMAGE, KIT
from quicksand.base.errors import StackError
from quicksand.dev.project.pin import Pin

OURS = r"infra/quicksand|services/chassis|services/simulator"  # the folders with Quicksand's code
COPY = re.compile(rf"^COPY ((?:--chmod=\d+ )?)(?=(?:{OURS})[/ ])", re.MULTILINE)
DOCS = re.compile(r"^COPY (--chmod=\d+ )doc\[s\] (\S+)$", re.MULTILINE)
FIRST_STAGE = re.compile(r"^FROM (\S+) AS (\w+)\n(?:.*\n)*?(?=(?:#.*\n)*FROM )", re.MULTILINE)
JOBS_STAGE = re.compile(r"^FROM .* AS jobs\n", re.MULTILINE)
MOUNT = re.compile(r"^ *- \.\./quicksand/(\S+):(\S+):ro\n", re.MULTILINE)
WATCH = re.compile(r"^ *- \{action: .* path: (\.quicksand/)?services/chassis/.*\n", re.MULTILINE)
CHASSIS = re.compile(r"^COPY services/chassis\S* /opt/(service/chassis|quicksand/services/chassis)\n", re.MULTILINE)
JOBS = "infra/compose/jobs.yml"
WATCHED_SERVICE = re.compile(r"^( *)- \{action: sync\+restart, path: (services/\w+)/.*\n", re.MULTILINE)
REQUIREMENTS = re.compile(r"^COPY (?:services/\$\{SERVICE\}/)?requirements\.txt ", re.MULTILINE)
# The start of a RUN instruction that gives pip the user's CA certificate and index configuration, if any.
WITH_INDEX = r"""--mount=type=secret,id=ca --mount=type=secret,id=pip \
    if [ -s /run/secrets/ca ]; then export PIP_CERT=/run/secrets/ca; fi \
    && if [ -s /run/secrets/pip ]; then export PIP_CONFIG_FILE=/run/secrets/pip; fi \
    &&"""
LIBRARIES = "PYTHONPATH=/project/.quicksand/infra python3 -m quicksand.dev.project.image_libraries"
# Build stages that export an image's requirements from uv.lock.
WORKSPACE = r"""FROM ${{IMAGE_PYTHON}} AS members
COPY services /sources/services
RUN mkdir /members && cd /sources \
    && find services -maxdepth 2 -name pyproject.toml -exec cp --parents -t /members {{}} +

# uv.lock and the shared packages. The next stage stays cached while its part of the lock is the same.
FROM ${{IMAGE_PYTHON}} AS workspace
COPY --from=quicksand /quicksand/requirements-dev.txt /tested.txt
RUN {with_index} sed -n '/^uv==/,/[^\\]$/p' /tested.txt > /uv.txt && python3 -m venv /project/.venv \
    && /project/.venv/bin/python -m pip install --quiet --disable-pip-version-check --no-cache-dir \
       --only-binary :all: --no-user --no-deps --require-hashes -r /uv.txt
COPY --from=quicksand /quicksand/infra/quicksand /project/.quicksand/infra/quicksand
COPY pyproject.toml uv.lock /project/
COPY --from=members /members /project
COPY infra/packages /project/infra/packages
COPY package[s] /project/packages
{copies}ARG SERVICE
RUN {with_index} {libraries} export $SERVICE > /requirements.txt

"""
# The instruction that installs the libraries that do not come from PyPI.
SHARED = f"""
# The shared packages that it depends on, and libraries from another index.
RUN --mount=from=workspace,source=/project,target=/project,rw {WITH_INDEX} UV_NO_INSTALLER_METADATA=1 \\
       {LIBRARIES} install $SERVICE

"""


def adapted(path: PurePosixPath, text: str, pinned: Pin) -> str:
    """Rewrite a Dockerfile, .dockerignore or Compose file for a project. Any other file is returned unchanged."""
    if path.suffix == ".yml":
        return WATCHED_SERVICE.sub(_with_rebuilds, WATCH.sub("", MOUNT.sub("", text)))
    if path.name == ".dockerignore":
        sources = ("pyproject.toml", "uv.lock", workspace.PINNED, "packages", *_shared_elsewhere())
        hidden = "".join(f"{folder}/**/.*\n" for folder in sources[3:])
        return text.replace("!requirements.txt\n", "".join(f"!{source}\n" for source in sources)) + hidden
    if path.name != "Dockerfile" or not COPY.search(text):
        return text
    head, stage, last = text.rpartition("\nFROM ") if path.parent.name == "services" else ("", "", text)
    text = head + stage + CHASSIS.sub(_with_engines, last)
    text = COPY.sub(r"COPY --from=quicksand \1/quicksand/", JOBS_STAGE.sub(lambda stage: stage[0] + _jobs(), text))
    # Copy Quicksand's manual first, so that the project's pages overlay it.
    text = DOCS.sub(rf"COPY --from=quicksand \1/quicksand/docs \2\n\g<0>\nENV {IN_PROJECT_IMAGE}=1", text)
    if path.parent.name == "services":
        text = _with_pinned_target(text)
    first = FIRST_STAGE.search(text)
    assert first
    if REQUIREMENTS.search(first[0]):
        head, blank, comment = text[: first.start()].rpartition("\n\n")
        installing = REQUIREMENTS.sub("COPY --from=workspace /requirements.txt ", first[0]).rstrip("\n") + SHARED
        return f"{head}{blank}{_stage(first[1], pinned)}\n{_workspace()}{comment}{installing}{text[first.end() :]}"
    # Unpacking the wheel needs an image with Python. Postgres' base image has none, so use the Dockerfile's first
    # stage, which installs Python.
    with_python = first[1] if first[1] == "${IMAGE_PYTHON}" else first[2]
    return f"{text[: first.end()]}{_stage(with_python, pinned)}\n{text[first.end() :]}"


def _with_engines(copy: re.Match[str]) -> str:
    """Extend the instruction that copies the chassis, so that the image also has the pinned engines that are in use.

    The tools' image also gets the engines' commands, and the simulators, on which their fakes are built.
    """
    used = engines.in_use().values()
    packages, target = [folder for folder in used if folder in engines.pinned().values()], "service"
    if copy[1].startswith("quicksand") and used:
        packages = [each for folder in packages for each in sorted(folder.parent.glob(f"{engines.PREFIX}*"))]
        packages += [KIT / "services" / name / name for name in ("simulator", *simulators.read(KIT / "services"))]
        target = "quicksand/services/pinned"
    sources = {each.name: each.relative_to(KIT).as_posix() for each in packages}
    return copy[0] + "".join(f"COPY --from=quicksand /quicksand/{sources[to]} /opt/{target}/{to}\n" for to in sources)


def _with_pinned_target(text: str) -> str:
    """Add the build target `pinned`: a simulator's image, with the code and lock file of the pinned version."""
    first, last = FIRST_STAGE.search(text), text.rindex("\nFROM ") + 1
    assert first
    stages = first[0] + text[last:].replace("\n", " AS pinned\n", 1)
    stages = re.sub(rf"(AS |--from=){first[2]}\b", rf"\1pinned-{first[2]}", re.sub(r"(?m)^#.*\n", "", stages))
    stages = stages.replace("COPY services/", "COPY --from=quicksand /quicksand/services/")
    return f"{text[:last]}# A simulator of the pinned version.\n{stages}\n{text[last:]}"


def _workspace() -> str:
    copies = "".join(f"COPY {json.dumps([path, f'/project/{path}'])}\n" for path in _shared_elsewhere())
    return WORKSPACE.format(with_index=WITH_INDEX, libraries=LIBRARIES, copies=copies)


def _shared_elsewhere() -> list[str]:
    """Return the paths outside `packages` that images install: other members, wheels, and required services."""
    local = [package for package in workspace.packages() if package.path]
    services = [package.path for package in local if package.path.startswith("services/")]
    paths = {each.path for folder in services for each in workspace.dependencies(folder) if each.path in services}
    paths |= {package.path for package in workspace.dependencies(".") if package.is_shared}
    if outside := sorted(path for path in paths if path.startswith(("../", "/"))):
        raise StackError(f"{outside[0]} is outside the project, so no image can have it: move it into packages/")
    return sorted(path for path in paths if not path.startswith("packages/"))


def _with_rebuilds(rule: re.Match[str]) -> str:
    """Extend a service's Compose watch rule, so that a change in one of its shared packages rebuilds the image."""
    shared = (package.path for package in workspace.dependencies(rule[2]) if package.is_shared)
    return rule[0] + "".join(f"{rule[1]}- {{action: rebuild, path: {json.dumps(path)}}}\n" for path in shared)


def _jobs() -> str:
    """Return COPY lines for the code of Compose's one-off jobs. In Quicksand's repository that code is mounted."""
    mounts = dict.fromkeys(MOUNT.findall((KIT / JOBS).read_text()))
    code = ((source, target) for source, target in mounts if not target.startswith("/sources/"))
    return "".join(f"COPY --chmod=755 infra/quicksand/{source} {target}\n" for source, target in code)


def _stage(base: str, pinned: Pin) -> str:
    """Return the build stage `quicksand`, which has the pinned version's files from git or from its wheel."""
    if "git" in pinned.fields:
        url = pinned.fields["git"].removesuffix("/").removesuffix(".git")
        return f"FROM scratch AS quicksand\nADD {url}.git#{pinned.fields['commit']} /quicksand\n"
    unpack = "python3 -m zipfile --extract /quicksand.whl /"
    return f"FROM {base} AS quicksand\nCOPY {pinned.fields['wheel']} /quicksand.whl\nRUN {unpack}\n"
