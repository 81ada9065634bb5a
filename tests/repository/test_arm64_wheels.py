"""Every lock installs on arm64 without a compiler. The wheels are downloaded, so their hashes are checked, too."""

import re
import shutil
from pathlib import Path

import pytest

from quicksand.base import env_file, uv
from quicksand.base.checkout import CHECKOUT

pytestmark = pytest.mark.long

LINUX, MAC = "aarch64-manylinux_2_36", "aarch64-apple-darwin"  # Debian 12's glibc; macOS 13
IMAGES_PYTHON = re.findall(r"python:(\d+\.\d+)", env_file.read(CHECKOUT / ".env")["IMAGE_PYTHON"])[0]
OWN_PYTHON = {"infra/postgres/requirements.txt": "3.13"}  # Debian 13's
PLACES = ("", "infra/**/", "loadtest/", "services/*/", "tests/**/")
LOCKS = sorted(str(file.relative_to(CHECKOUT)) for at in PLACES for file in CHECKOUT.glob(f"{at}requirements*.txt"))
WITHOUT_WHEELS = ("localstripe", "python-etcd", "ydiff")  # on every platform; they are pure Python
CASES = [
    *((lock, LINUX, OWN_PYTHON.get(lock, IMAGES_PYTHON)) for lock in LOCKS),
    ("infra/postgres/requirements.txt", LINUX, "3.11"),  # Debian 12's
    ("requirements-dev.txt", MAC, IMAGES_PYTHON),
]


@pytest.mark.parametrize(("lock", "platform", "python"), CASES)
def test_a_lock_installs_from_wheels(lock: str, platform: str, python: str, tmp_path: Path) -> None:
    uv.run(
        *("pip", "install", "--no-deps", "--require-hashes", f"--requirements={lock}", f"--target={tmp_path}"),
        *(f"--python-platform={platform}", f"--python-version={python}", "--only-binary=:all:"),
        *(f"--no-binary={name}" for name in WITHOUT_WHEELS),
        advice=f"{lock} needs a compiler on {platform}: lock a version that has a wheel",
        variables=uv.index_settings(),
    )

    wheels = {file.parent.name: file.read_text() for file in tmp_path.glob("*.dist-info/WHEEL")}
    shutil.rmtree(tmp_path)
    fits = re.compile(r"^Tag: .*(-any|aarch64|arm64|universal2)$", re.MULTILINE)
    assert wheels
    assert [name for name, text in wheels.items() if not fits.search(text)] == []
