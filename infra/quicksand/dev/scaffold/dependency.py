"""Makes the chassis a dependency of an exported service: a git URL for pip, and a wheel for its image."""

import re
from pathlib import Path

from quicksand.base import home
from quicksand.base.checkout import CHECKOUT, version
from quicksand.base.errors import StackError
from quicksand.dev.git import git

FOLDER = "services/chassis"
REQUIRED = re.compile(r'"(quicksand-chassis(?:\[[\w,]*\])?)"')
SCP = re.compile(r"([\w.-]+@[\w.-]+):/?(.+)")  # git@example.org:team/quicksand.git
CREDENTIALS = re.compile(r"(?<=^https://)[^/]*@|(?<=^http://)[^/]*@")
FIRST_LINE = "\nARG IMAGE_PYTHON\n"  # of services/Dockerfile
UNPACKING = """
FROM ${IMAGE_PYTHON} AS chassis
COPY wheels /wheels
RUN python3 -m zipfile --extract /wheels/quicksand_chassis-*.whl /wheel
"""


def address(repository: str | None = None, checkout: Path = CHECKOUT) -> str:
    """Return pip's URL for the chassis: at the release tag if the chassis is unchanged since, else at this commit.

    `repository` defaults to the remote `origin` if the commit was pushed there, and else to the local checkout.
    Without git, the URL is that of the chassis' folder.
    """
    commit = _git(checkout, "rev-parse", "HEAD") if (checkout / ".git").exists() else None
    if commit is None and repository is None:
        return (checkout / FOLDER).as_uri()
    tag = f"v{version(checkout)}"
    released = commit is None or _git(checkout, "diff", "--quiet", tag, "HEAD", "--", FOLDER) is not None
    if repository is None and _git(checkout, "branch", "--remotes", "--contains", "HEAD", "--list", "origin/*"):
        repository = _git(checkout, "remote", "get-url", "origin")
    return f"git+{_url(repository or str(checkout))}@{tag if released else commit}#subdirectory={FOLDER}"


def is_changed(checkout: Path = CHECKOUT) -> bool:
    """Whether the chassis has uncommitted changes."""
    return (checkout / ".git").exists() and bool(_git(checkout, "status", "--porcelain", "--", FOLDER))


def depend(repository: Path, source: str) -> None:
    """Make an exported repository's packages require the chassis from `source`, and its image use `wheels/`."""
    for project in repository.glob("services/*/pyproject.toml"):
        project.write_text(REQUIRED.sub(lambda found: f'"{found[1]} @ {source}"', project.read_text()))
    dockerfile = repository / "services" / "Dockerfile"
    text = dockerfile.read_text().replace(FIRST_LINE, FIRST_LINE + UNPACKING, 1)
    dockerfile.write_text(text.replace(f"COPY {FOLDER}/", "COPY --from=chassis /wheel/"))
    with (repository / ".dockerignore").open("a") as ignored:
        ignored.write("!wheels/*.whl\n")


def _url(repository: str) -> str:
    """Normalize a repository's address to a URL for pip. Credentials are removed: the URL goes into git."""
    if scp := SCP.fullmatch(repository):
        return f"ssh://{scp[1]}/{scp[2]}"
    if "://" in repository:
        return CREDENTIALS.sub("", repository.removeprefix("git+"))
    if not (folder := home.expanded(repository)).is_dir():
        raise StackError(f"'{repository}' is no git address: write it as https://example.org/team/quicksand.git")
    return folder.resolve().as_uri().replace("file://", "file://localhost", 1)  # Debian 12's pip requires a host


def _git(checkout: Path, *arguments: str) -> str | None:
    """Return git's stripped output, or `None` if it fails or is not installed."""
    output = git(checkout, *arguments)
    return output and output.strip()
