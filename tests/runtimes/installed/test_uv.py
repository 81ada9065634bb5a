"""`uv sync` and `uv run` in a fresh clone give the environment that `make dev` gives."""

import shutil
import sys
from dataclasses import replace

from quicksand.base.checkout import CHECKOUT
from quicksand.dev.scaffold.trial import LEFT_OUT

UV = (sys.executable, "-m", "uv")


def test_uv_and_the_hashed_lock_agree_on_one_environment(user, tmp_path):
    clone = tmp_path / "quicksand"
    shutil.copytree(
        CHECKOUT, clone, ignore=shutil.ignore_patterns(*LEFT_OUT, "runs", "uv.lock", "node_modules"), symlinks=True
    )
    developer = replace(user, directory=clone).having(UV_PYTHON=sys._base_executable)

    developer.types(*UV, "sync")
    said = developer.types(*UV, "run", "pytest", "-q", "services/notification/tests/test_notification_templates.py")
    assert " passed" in said

    # Without an index, pip fails if a single version differs from the lock's.
    make = (clone / ".venv/bin/python", "-m", "quicksand.cli.environment", "dev")
    assert developer.having(*make, PIP_NO_INDEX="1", PIP_FIND_LINKS="").types() == ""
    developer.types(*UV, "sync", "--check")

    # uv's editable install names the clone by its absolute path, which must not win in the command's trial copy.
    assert "infra/compose/generated.yml" in developer.types(
        ".venv/bin/quicksand", "new-service", "shipping", "--dry-run"
    )
