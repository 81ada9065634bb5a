"""Adds missing variables to `.env`. The file belongs to the user, so no existing value is changed.

The exception is a project's pinned image versions (`IMAGE_*`). They are regenerated between marker comments, so that
`quicksand upgrade` updates them.
"""

from quicksand.base import compose_files, env_file, text
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.ports import DEFAULT_BASE
from quicksand.base.simulators import PORTS
from quicksand.dev.generate.conflicts import REGION

PATTERNS: list[str] = []  # no generated file of this module can become stale
FILE = ".env"
OWN = "\n# -- the project's own"  # in Quicksand's .env, the variables below this heading are for its example services
HEAD = """\
# Settings for `docker compose`. Edit anything but the generated image pins: to use another image, set its variable
# again below them. The shell overrides every line, as in EDGE_PORT=9080 docker compose up.

# generated: images
# end of generated
"""
IMAGES = "# generated: images, by `quicksand generate`\n{}# end of generated\n"


def files() -> dict[str, str]:
    """Return the new text of .env by its path, or nothing if it needs no change."""
    file = CHECKOUT / FILE
    known = {statement["name"] for statement in env_file.statements(file)} if file.exists() else set()
    before = text.read(file) if file.exists() else HEAD
    content = before if KIT == CHECKOUT else _with_defaults(before, known)
    ports = [f"{port.host_variable}={DEFAULT_BASE + port.offset}" for port in PORTS]
    content += _missing(["# -- host port of a simulator, on 127.0.0.1", *ports], known)
    return {} if content == before else {FILE: content}


def _with_defaults(content: str, known: set[str]) -> str:
    """Update the pinned images in a project's .env, and add the variables of Quicksand's .env that are not `known`."""
    common, _, own = text.read(KIT / FILE).partition(OWN)
    _, pins, *paragraphs = common.strip().split("\n\n")
    containers = "".join(map(text.read, CHECKOUT.glob(compose_files.OWN)))
    # Of the variables for Quicksand's example services, take only those that the project's compose.yml files use.
    used = (line for line in own.splitlines() if f"${{{line.partition('=')[0]}}}" in containers)
    images = IMAGES.format("".join(f"{line}\n" for line in (*pins.splitlines(), *used) if line.startswith("IMAGE_")))
    content, found = REGION.subn(lambda _: images, content)
    if not found:  # put the images first, so that the user's later lines override them
        content = f"{images}\n{content}"
    return content + "".join(_missing(paragraph.splitlines(), known) for paragraph in paragraphs)


def _missing(lines: list[str], known: set[str]) -> str:
    """Return a paragraph's heading and its variables that are not `known`, with their comments; "" if none is new."""
    heading, *rest = lines
    kept, comment = list[str](), list[str]()
    for line in rest:
        if line.startswith("#"):
            comment.append(line)
            continue
        if line.partition("=")[0] not in known:
            kept += [*comment, line]
        comment = []
    return "\n".join(["", heading, *kept, ""]) if kept else ""
