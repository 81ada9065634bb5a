"""The variables with which `docker compose` builds the images."""

import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.files import write_atomically
from quicksand.runtimes.docker import images
from quicksand.stack import StackError

SYSTEM_BUNDLE = Path("/etc/ssl/certs/ca-certificates.crt")  # on Debian and its derivatives
COPIES = CHECKOUT / ".build-secrets"  # not in git, the build context or the wheel
EMPTY = "infra/compose/nothing"  # the placeholder file that .env names when there is no secret


def variables() -> dict[str, str]:
    """Return the additional variables for a build. Build secrets that are outside the checkout are copied into it.

    The copy is needed because, with Compose older than 5.7, Buildx refuses to read a secret outside the checkout.
    """
    # Disable attestations: they contain the build time, which would change the image's id in containerd's image store.
    found = {"BUILDX_NO_DEFAULT_ATTESTATIONS": os.environ.get("BUILDX_NO_DEFAULT_ATTESTATIONS", "1")}
    for name, file in _secrets():
        found[name] = str(file)
        if not file.is_relative_to(CHECKOUT):
            with suppress(OSError):  # only builds need the file, and they call `check_secrets` first
                COPIES.mkdir(exist_ok=True)
                copy = COPIES / f"{name}-{file.name}"
                write_atomically(copy, file.read_bytes(), mode=0o600)  # a pip.conf may contain a password
                found[name] = str(copy)
    return found


def check_secrets() -> None:
    """Raise `StackError` if BUILD_CA or BUILD_PIP_CONF names a file that cannot be read."""
    for name, file in _secrets():
        try:
            file.read_bytes()
        except OSError as error:
            raise StackError(f"{name}={file} cannot be read ({error.strerror}): correct it, or unset it") from None


def _secrets() -> Iterator[tuple[str, Path]]:
    """Yield the build secrets that are set in the shell or in .env. BUILD_CA defaults to the host's CA bundle."""
    written = {name: value for name, value in env_file.read(images.OFFICIAL).items() if value != EMPTY}
    trusted = os.environ.get("PIP_CERT") or (SYSTEM_BUNDLE if SYSTEM_BUNDLE.is_file() else None)
    for name, default in (("BUILD_CA", trusted), ("BUILD_PIP_CONF", None)):
        if value := os.environ.get(name) or written.get(name) or default:
            file = env_file.path(str(value))
            yield name, (file if file.exists() else CHECKOUT / file).resolve()
