"""Debian 12 after its upgrade to 13, as far as Postgres goes: version 17 beside 15, and a pgBackRest that knows both.

Only this process and what it starts see the change, because the mounts are in a namespace of its own.
"""

import ctypes
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest

from outside.checkout import run
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.native import postgres

CLONE_NEWNS = 0x20000
CACHE = Path("/var/cache")  # the server's user cannot enter root's home


def require_debian12() -> None:
    if os.geteuid() != 0 or postgres.binaries().parent.name != "15":
        pytest.fail("this test upgrades PostgreSQL 15 of Debian 12: run it there, as root", pytrace=False)


@contextmanager
def installed() -> Iterator[None]:
    require_debian12()
    server = run(CHECKOUT, "infra/offline/conda", "postgresql=17.10", variables={"XDG_CACHE_HOME": str(CACHE)})
    assert ctypes.CDLL(None).unshare(CLONE_NEWNS) == 0
    run(CHECKOUT, "mount", "--make-rslave", "/")
    with tempfile.TemporaryDirectory(dir="/tmp") as directory, ExitStack() as mounts:
        (place := Path(directory)).chmod(0o755)
        (place / "17").symlink_to(server.split()[-1])
        overlay = ("--types", "overlay", "--options", f"lowerdir={place}:{postgres.INSTALLED}", "overlay")
        for source, target in ((overlay, postgres.INSTALLED), (("--bind", _pgbackrest()), "/usr/bin/pgbackrest")):
            run(CHECKOUT, "mount", *source, str(target))
            mounts.callback(run, CHECKOUT, "umount", "--lazy", str(target))
        yield


def _pgbackrest() -> str:
    """A script that runs Debian 13's program with that release's C library."""
    root = CACHE / "quicksand" / "pgbackrest-trixie"
    if not (script := root / "pgbackrest").exists():
        shutil.rmtree(root, ignore_errors=True)
        run(CHECKOUT, "infra/offline/debian", "download", "trixie", str(root), "pgbackrest", "libc6")
        for package in root.glob("*.deb"):
            run(root, "dpkg-deb", "--extract", str(package), ".")
        (loader,) = root.glob("usr/lib/*-linux-gnu/ld-linux*")
        options = f"--library-path {loader.parent} --argv0 /usr/bin/pgbackrest"
        script.write_text(f'#!/bin/sh\nexec {loader} {options} {root}/usr/bin/pgbackrest "$@"\n')
        script.chmod(0o755)
    return str(script)
