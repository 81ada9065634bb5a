"""A user's clone of a release, with what that release's tools and docs lead to, and its documented upgrade."""

import re
from pathlib import Path

from outside import examples, one_more_event
from outside.checkout import python, run
from outside.project import quicksand
from quicksand.base.checkout import CHECKOUT

GIT = ("git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example")
UPGRADING = CHECKOUT / "docs" / "how-to" / "upgrading.md"
FIRST = "f96d57c"  # its page on services has prose where later ones have examples
# The changelog's table of names, as far as the services of earlier releases use them.
RENAMED = {
    "Session": "Changes",
    "QuerySession": "CurrentQuery",
    "locked_or_new": "locked_or_draft",
    "settle": "apply_outcome",
    "Verdict.RECORD": "Verdict.IGNORE",
    "quicksand.verify.database": "quicksand.clients.database",
}


def make(clone: Path, commit: str) -> None:
    """The service `shipping`, and one more email from `notification`, committed on top of the release."""
    check_out(clone, commit)
    page, service = _page(clone, "how-to/services.md", "your-own-service.md"), clone / "services" / "shipping"
    new_service = examples.command(("make new-service", "quicksand new-service"), page)
    run(clone, *([] if new_service[0] == "make" else [".venv/bin/python", "-m"]), *new_service)
    if commit.startswith(FIRST):
        one_more_event.follow(clone, page)
    else:
        for example in examples.of_page(page):
            if example.is_new or example.is_diff:  # a quotation changes nothing, and one of 1.3.0 is inexact
                example.follow(service)
        pages = ("tutorials/one-more-event.md", "tutorials/first-service.md", "tutorial.md")
        one_more_event.follow(clone, _page(clone, *pages))
    run(clone, "make", "generate")
    _commit(clone)


def init(directory: Path, commit: str) -> Path:
    """The starter project as that release's `init` writes it, with one more service from its `new-service`."""
    clone, project = directory / "release", directory / "hotel"
    check_out(clone, commit)
    code = "import pathlib, sys; from outside.project import made; made(pathlib.Path(sys.argv[1]))"
    run(clone / "tests", str(clone / ".venv/bin/python"), "-c", code, str(project))
    quicksand(
        project, "new-service", "room", "--listens-to", "booking.confirmed", "--emits", "room.held", "--effect", "lock"
    )
    _commit(project)
    return project


def check_out(clone: Path, commit: str) -> None:
    run(clone.parent, "git", "clone", "--quiet", "--no-checkout", str(CHECKOUT), str(clone))
    run(clone, "git", "checkout", "--quiet", "-b", "mine", commit)
    run(clone, "make", "dev")  # with the release's own libraries, and the Python that it prefers


def upgrade(clone: Path) -> None:
    """Merge what is committed here. The user's edit of `notification` is made again, as the changelog says."""
    today = run(CHECKOUT, "git", "rev-parse", "HEAD").strip()
    (options,) = re.findall(r"^git (.* merge .*)v\d", UPGRADING.read_text(), re.MULTILINE)
    merge = (*GIT, *options.split(), "--no-ff", "--no-commit", today)
    run(clone, "sh", "-c", '"$@"; test -f .git/MERGE_HEAD', "-", *merge)
    run(clone, "git", "rm", "-r", "--quiet", "--force", "services/notification")
    run(clone, "git", "checkout", today, "--", "services/notification")
    edited = [f"{one_more_event.SERVICE}/{name}.py" for name in ("events", "mapping")]
    one_more_event.follow(clone, clone / "docs" / "tutorials" / "one-more-event.md", only=edited)
    _port(clone)
    run(clone, "make", "generate")
    for tidy in ("check --select=I --fix", "format"):  # the new names sort and wrap differently
        python(clone, "-m", "ruff", *tidy.split(), "services/shipping")
    assert not re.findall(r"^UD .*\.py$", run(clone, "git", "status", "--porcelain"), re.MULTILINE), "edits left behind"
    _commit(clone)


def _port(clone: Path) -> None:
    """Take the steps that the changelog has for a service's code."""
    service = clone / "services" / "shipping"
    for file in service.rglob("*.py"):
        text = file.read_text()
        if file.parent.name == "tests" and "session: Session" in text:  # the fixture
            text = re.sub(r"\bSession\b", "Transaction", re.sub(r"\bsession\b", "transaction", text))
        for old, new in RENAMED.items():
            text = re.sub(rf"\b{re.escape(old)}\b", new, text)
        file.write_text(text)
    for readme in service.glob("README.md"):
        readme.write_text(readme.read_text().replace("docs/your-own-service.md", "docs/how-to/services.md"))


def _page(clone: Path, *names: str) -> Path:
    """A page of the manual, which has one of these names in each release."""
    return next(page for name in names if (page := clone / "docs" / name).exists())


def _commit(clone: Path) -> None:
    run(clone, "git", "add", "--all")
    run(clone, *GIT, "commit", "--quiet", "--message", "mine")
