"""A project gets an engine's correction by `upgrade` alone, until it owns the engine's source."""

import subprocess

import pytest

from installed.conftest import UV
from templates.conftest import PAGE, follow, project, section

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

STEPS = """```sh
quicksand new-service billing --from payment --listens-to booking.confirmed
```
"""
MODE = "services/payment/quicksand_payment/api.py"
BEFORE, AFTER = "Whether payments are simulated.", "Whether no money moves."
MIGRATION = """\
from alembic import op

revision = "9000_corrected"
down_revision = "{last}"


def upgrade() -> None:
    op.execute("COMMENT ON TABLE payments IS 'corrected'")
"""
SEES_CORRECTION = """```python
# tests/test_corrected.py
async def test_the_database_is_corrected(system):
    assert await system.fetch("billing", "SELECT obj_description('payments'::regclass)") == [("corrected",)]
```
"""


@pytest.fixture(scope="module")
def founder(installed):
    return project(installed, "inn", STEPS + SEES_CORRECTION)


def documented(founder):
    return (founder.directory / "infra/edge/pages/openapi.json").read_text()


def test_a_correction_arrives_by_upgrade_alone(founder, wheel, tmp_path):
    subprocess.run(["tar", "-xf", next(wheel.parent.glob("*.tar.gz"))], cwd=tmp_path, check=True)
    [source] = tmp_path.iterdir()
    (source / MODE).write_text((source / MODE).read_text().replace(BEFORE, AFTER))
    migrations = (source / MODE).with_name("migrations")
    (migrations / "9000_corrected.py").write_text(MIGRATION.format(last=max(migrations.glob("0*.py")).stem))
    subprocess.run([*UV, "build", "--wheel"], cwd=source, check=True)
    assert BEFORE in documented(founder)

    founder.types("upgrade", next(source.glob("dist/*.whl")))

    assert founder.having("git").types("status", "--porcelain", "services/billing") == ""
    assert AFTER in documented(founder)
    founder.types("test", "tests/test_corrected.py")


def test_an_owned_source_is_used_in_place_of_the_pinned_one(founder):
    follow(founder, section(PAGE, "Owning the source"))
    own = founder.directory / "services/billing/quicksand_payment/api.py"
    own.write_text(own.read_text().replace("Whether ", "Our own: whether "))

    founder.types("generate")

    assert "Our own: whether" in documented(founder)
    assert "/quicksand/services/payment/" not in (founder.directory / "services/Dockerfile").read_text()
    founder.types("test", "tests/test_system.py")
