"""Writes files atomically, and explains why a file cannot be written."""

import errno
import os
import stat
from contextlib import suppress
from pathlib import Path

FULL = "make room on that disk, then repeat the command"
REMEDIES = {
    errno.ENOSPC: FULL,
    errno.EDQUOT: FULL,
    errno.EROFS: "mount its file system for writing, or work in another place",
    errno.EACCES: "run this as its owner, or change its permissions",
}


def write_atomically(file: Path, content: str | bytes, *, mode: int | None = None) -> None:
    """Write text as UTF-8. A reader sees the old content or the new, also after a crash or on a full disk.

    A new file gets `mode`, or else what the umask allows. An existing file keeps its mode, and also its owner if this
    user may set the owner. A symbolic link is followed. A container that mounts the file itself, not its directory,
    keeps seeing the old content. The directory must be writable. Raises `OSError` with the file's name.
    """
    try:
        _replace(file.resolve(), content.encode() if isinstance(content, str) else content, mode)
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


def can_create(path: Path) -> bool:
    """Whether this user may write to the directory, or else to the nearest one above it that exists."""
    return os.access(next(filter(os.path.exists, (path, *path.parents)), path), os.W_OK)


def explained(error: OSError) -> str:
    """Return a sentence with the remedy for a full disk or a protected file, and "" for any other error."""
    if str(error.strerror).startswith("No usable temporary directory"):  # `tempfile` hides the cause
        return "no temporary file can be written: make room in /tmp, or set TMPDIR to another directory"
    remedy = REMEDIES.get(error.errno or 0)
    if remedy == FULL or (remedy and error.filename):  # without a name, a socket may have been refused
        return f"{error.filename or 'a file'} cannot be used ({error.strerror}): {remedy}"
    return ""


def mentions_full_disk(output: str) -> bool:
    """Whether the output of pip or uv reports a full disk. Neither translates these messages."""
    return os.strerror(errno.ENOSPC) in output or os.strerror(errno.EDQUOT) in output
