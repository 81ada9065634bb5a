"""Atomic file writes, for state that another process reads concurrently or that a later command depends on."""

import os
import stat
from contextlib import suppress
from pathlib import Path


def write_atomically(file: Path, text: str, *, mode: int | None = None) -> None:
    """Write UTF-8 text. A reader sees the old content or the new, also after a crash or on a full disk.

    A new file gets `mode`, or else what the umask allows. An existing file keeps its mode, and also its owner if this
    user may set the owner. A symbolic link is followed. A container that mounts the file itself, not its directory,
    keeps seeing the old content. The directory must be writable. Raises `OSError` with the file's name.
    """
    try:
        _replace(file.resolve(), text.encode(), mode)
    except OSError as error:
        raise OSError(error.errno, error.strerror, str(file)) from None


def _replace(file: Path, content: bytes, mode: int | None) -> None:
    previous = None
    with suppress(FileNotFoundError):
        previous = file.stat()
        mode = stat.S_IMODE(previous.st_mode)
        if file.read_bytes() == content:
            return
    temporary = file.with_name(f".{file.name}.{os.urandom(4).hex()}.tmp")
    try:
        descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o666 if mode is None else mode)
        with os.fdopen(descriptor, "wb") as stream:
            if mode is not None:
                os.fchmod(descriptor, mode)  # `os.open` has applied the umask
            if previous:
                with suppress(OSError):  # a group member may set the group, but only root may set the owner
                    os.fchown(descriptor, -1, previous.st_gid)
                    os.fchown(descriptor, previous.st_uid, -1)
            stream.write(content)
            stream.flush()
            os.fsync(descriptor)
        temporary.replace(file)
    finally:
        temporary.unlink(missing_ok=True)
