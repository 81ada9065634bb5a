"""A disk that a test can fill."""

import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from outside.privileges import require_root


@contextmanager
def small_disk(directory: Path, megabytes: int) -> Iterator[None]:
    """Inside, the directory is an empty file system of this size, which everybody may write to."""
    require_root("mounts a small disk", "unshare", "--mount", "true")
    mount, unmount = (shutil.which(name) or name for name in ("mount", "umount"))
    subprocess.run([mount, "-t", "tmpfs", "-o", f"size={megabytes}m", "none", directory], check=True)
    try:
        yield
    finally:
        subprocess.run([unmount, "--lazy", directory], check=True)
