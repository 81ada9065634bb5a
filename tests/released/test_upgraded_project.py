"""A user's service, made by a release's own `new-service`, passes its checks after today's version is merged."""

import re

import pytest

from outside.checkout import python, run, with_environment
from quicksand.checkout import CHECKOUT
from quicksand.compatibility.release import RELEASES

pytestmark = pytest.mark.long

GIT = ("git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example")
NEW = ("new", "shipping", "--listens-to", "order.confirmed", "--emits", "shipment.dispatched", "--effect", "carrier")
# What the documentation of the first release with `new-service` has offered.
HELPERS = '''"""Helpers of a user."""

from uuid import UUID

from sqlalchemy.ext.asyncio import AsyncSession

from chassis.data import Session
from shipping.models import Shipment


async def load(session: AsyncSession, id_: UUID) -> Shipment | None:
    return await session.get(Shipment, id_)


async def is_loaded(session: Session, id_: UUID) -> bool:
    await session.flush()
    return await load(session, id_) in session


async def locked(session: Session, id_: UUID) -> Shipment | None:
    return await session.locked(Shipment, id_)
'''


@pytest.mark.parametrize(
    "release", [each for each in RELEASES if "chassis" not in each.without], ids=lambda each: each.name
)
def test_it_passes_its_tests_lint_and_types(release, database_address, tmp_path):
    """Only what is committed here is merged."""
    today, clone = run(CHECKOUT, "git", "rev-parse", "HEAD").strip(), tmp_path / "clone"
    run(tmp_path, "git", "clone", "--quiet", "--no-checkout", str(CHECKOUT), str(clone))
    run(clone, "git", "checkout", "--quiet", "-b", "mine", release.commit)
    sources = [*(f"services/{each.name}" for each in clone.glob("services/*")), "infra", "loadtest", "grafana"]
    (with_environment(clone) / "quicksand.pth").write_text("".join(f"../../../../{path}\n" for path in sources))
    python(clone, "-m", "quicksand.scaffold", *NEW)
    if release.name == "f96d57c":
        (clone / "services/shipping/shipping/helpers.py").write_text(HELPERS)
    run(clone, "git", "add", "--all")
    run(clone, *GIT, "commit", "--quiet", "--message", "mine")

    run(clone, "sh", "-c", '"$@"; test -f .git/MERGE_HEAD', "-", *GIT, "merge", "--no-ff", "--no-commit", today)
    run(clone, "make", "generate")
    run(clone, "git", "add", "--all")

    run(clone, "git", "grep", "-l", "^<<<<<<< ", status=1)
    assert not (clone / "docs/metrics.md").exists()
    python(clone, "-m", "quicksand.generate", "--check")
    run(clone, "make", "lint")
    python(
        clone, "-m", "mypy", "--exclude", "/tests/", "--cache-dir", str(CHECKOUT / ".mypy_cache"), "services/shipping"
    )
    tests = (".venv/bin/python", "-m", "pytest", "-q", "services/shipping")
    said = run(clone, *tests, variables={"TEST_DATABASE_URL": database_address})
    assert re.search(r"^\d+ passed", said, re.MULTILINE), said
