"""A project of 1.5.0 upgrades from the Python that it has, with that release's command or with today's."""

from dataclasses import replace

import pytest

from quicksand.dev.project import pin
from templates.conftest import release, shell

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]

JOB = """
from chassis.cron import Cron

@Cron().job("tally", "@daily"{})
async def tally(due, transaction): ...
"""


def test_a_failed_upgrade_leaves_a_working_project_and_the_earlier_command_finishes_it(user, installed, tmp_path):
    (source := tmp_path / "release").mkdir()
    released = release("1.5.0", user, source)
    released.types("init", "older")
    released, today = (replace(each, directory=released.directory / "older") for each in (released, installed))
    job, python = released.directory / "services/booking/booking/jobs.py", shell(today).types(".venv/bin/python -V")
    job.write_text(JOB.format(""))

    assert "missed='latest'" in today.types("upgrade", status=1)

    assert shell(today).types(".venv/bin/python -V") == python
    assert shell(today).types("git status --porcelain --untracked-files=no") == ""
    job.write_text(JOB.format(', missed="latest"'))
    today.types("generate", "--check")

    (wheel := tmp_path / "today.whl").write_bytes(pin.of(None, wheel=True).wheel)
    assert "and had 1.5.0" in released.types("upgrade", str(wheel))
    released.types("generate", "--check")
