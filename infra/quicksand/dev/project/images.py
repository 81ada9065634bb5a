"""A project's images take the code of the tools and the chassis from the pinned version, with Docker alone."""

import re
from pathlib import PurePosixPath

from quicksand.base.checkout import KIT
from quicksand.dev.project.pin import Pin

OURS = r"infra/quicksand|services/chassis|services/simulator"
COPY = re.compile(rf"^COPY ((?:--chmod=\d+ )?)(?=(?:{OURS})[/ ])", re.MULTILINE)
DOCS = re.compile(r"^COPY (--chmod=\d+ )doc\[s\] (\S+)$", re.MULTILINE)
FIRST_STAGE = re.compile(r"^FROM (\S+) AS (\w+)\n(?:.*\n)*?(?=(?:#.*\n)*FROM )", re.MULTILINE)
JOBS_STAGE = re.compile(r"^FROM .* AS jobs\n", re.MULTILINE)
MOUNT = re.compile(r"^ *- \.\./quicksand/(\S+):(\S+):ro\n", re.MULTILINE)
WATCH = re.compile(r"^ *- \{action: .* path: (\.quicksand/)?services/chassis/.*\n", re.MULTILINE)
JOBS = "infra/compose/jobs.yml"


def adapted(path: PurePosixPath, text: str, pinned: Pin) -> str:
    """A Dockerfile or a Compose file of Quicksand's repository, for a project. Any other file stays as it is."""
    if path.suffix == ".yml":
        return WATCH.sub("", MOUNT.sub("", text))
    if path.name != "Dockerfile" or not COPY.search(text):
        return text
    text = COPY.sub(r"COPY --from=quicksand \1/quicksand/", JOBS_STAGE.sub(lambda stage: stage[0] + _jobs(), text))
    text = DOCS.sub(r"COPY --from=quicksand \1/quicksand/docs \2\n\g<0>", text)  # the manual, then the project's pages
    if path.parent.name == "services":
        text = _with_pinned_target(text)
    first = FIRST_STAGE.search(text)
    assert first
    with_python = first[1] if first[1] == "${IMAGE_PYTHON}" else first[2]  # Postgres' image gets it in its first stage
    return f"{text[: first.end()]}{_stage(with_python, pinned)}\n{text[first.end() :]}"


def _with_pinned_target(text: str) -> str:
    """Adds the target `pinned`: the image of a simulator whose code and lock are those of the pinned version."""
    first, last = FIRST_STAGE.search(text), text.rindex("\nFROM ") + 1
    assert first
    stages = first[0] + text[last:].replace("\n", " AS pinned\n", 1)
    stages = re.sub(rf"(AS |--from=){first[2]}\b", rf"\1pinned-{first[2]}", re.sub(r"(?m)^#.*\n", "", stages))
    stages = stages.replace("COPY services/", "COPY --from=quicksand /quicksand/services/")
    return f"{text[:last]}# A simulator of the pinned version.\n{stages}\n{text[last:]}"


def _jobs() -> str:
    """What the jobs of Quicksand's repository mount."""
    mounts = dict.fromkeys(MOUNT.findall((KIT / JOBS).read_text()))
    code = ((source, target) for source, target in mounts if not target.startswith("/sources/"))
    return "".join(f"COPY --chmod=755 infra/quicksand/{source} {target}\n" for source, target in code)


def _stage(base: str, pinned: Pin) -> str:
    if "git" in pinned.fields:
        url = pinned.fields["git"].removesuffix("/").removesuffix(".git")
        return f"FROM scratch AS quicksand\nADD {url}.git#{pinned.fields['commit']} /quicksand\n"
    unpack = "python3 -m zipfile --extract /quicksand.whl /"
    return f"FROM {base} AS quicksand\nCOPY {pinned.fields['wheel']} /quicksand.whl\nRUN {unpack}\n"
