"""Pulls the images that the engine lacks, and explains a failed pull.

A pull has no timeout of ours: only the engine can tell a slow registry from a dead one. Base images are pulled, too.
BuildKit would fetch them itself, but it does not list them, and then asks the registry again in every build.
"""

import re
import shutil
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from quicksand.base.scripts import script
from quicksand.base.waiting import POLL_SECONDS
from quicksand.runtimes import docker
from quicksand.runtimes.docker import engine, images
from quicksand.stack import Report, StackError

PROGRESS_SECONDS = 10.0
LAYER = re.compile(r"^([0-9a-f]{12}): (.+)$", re.MULTILINE)  # a line of `docker pull`: a layer's id and its state
DOWNLOADED = {"Download complete", "Pull complete", "Already exists"}
UNREACHABLE = (
    r"dial tcp|proxyconnect|time(d )?out|deadline exceeded|connection reset|\bEOF\b|HTTP status: 5\d\d|: 5\d\d "
)

# The containerd image store prints only the registry's own sentence, without the code `toomanyrequests`.
RATE_LIMIT = r"too ?many ?requests|rate limit|rate exceeded"
# Of a proxy's refusal to connect, the engine prints only the request and the status text. A proxy that inspects TLS
# responds 403 itself.
REFUSED = r'\b(Get|Head) "?https://\S+: [A-Za-z ]+$|\b403\b|Forbidden|Proxy Authentication Required'


class RegistryError(StackError):
    """The engine cannot get images from a registry. The native runtime may still work."""


def pull(wanted: Iterable[str], report: Report) -> None:
    """Pull the missing images concurrently, and report the progress. Sends no request if none is missing.

    The first failure stops the other pulls, and raises `RegistryError` or `StackError` with the cause and its remedy.
    """
    if not (missing := images.missing(wanted)):
        return
    for image in missing:
        if command := images.offline_build(image):
            raise StackError(f"{image} is in no registry: build it with {command}, or unset IMAGE_SET")
    report(f"pulling {', '.join(map(images.tagged, missing))}")
    with TemporaryDirectory() as directory, ExitStack() as started:
        logs = {image: Path(directory, str(number)) for number, image in enumerate(missing)}
        pending = {image: started.enter_context(_pulling(image, log)) for image, log in logs.items()}
        began = reported = time.monotonic()
        while pending:
            time.sleep(POLL_SECONDS)
            for image in [image for image, process in pending.items() if process.poll() is not None]:
                if pending.pop(image).returncode:
                    raise _error(images.tagged(image), _read(logs[image]))
            if time.monotonic() - reported >= PROGRESS_SECONDS:
                reported = time.monotonic()
                done = f"{len(missing) - len(pending)} of {len(missing)} images"
                report(f"  {reported - began:.0f} s: {done}, {_layers(logs.values())}")


@contextmanager
def _pulling(image: str, log: Path) -> Iterator[subprocess.Popen[bytes]]:
    """Run `docker pull` for the block. The engine cancels a pull whose client has exited."""
    command = docker.command_line("pull", image)
    with log.open("wb") as file, subprocess.Popen(command, stdout=file, stderr=file) as process:  # noqa: S603  no shell
        try:
            yield process
        finally:
            process.kill()


def _read(log: Path) -> str:
    return log.read_text(encoding="utf-8", errors="replace")


def _layers(logs: Iterable[Path]) -> str:
    states = [state for log in logs for state in LAYER.findall(_read(log))]
    done = {layer for layer, state in states if state in DOWNLOADED}
    return f"{len(done)} of {len({layer for layer, _ in states})} layers"


def _error(image: str, output: str) -> StackError:
    """Name the cause in the output of a failed `docker pull`, with the remedy for this kind of engine."""
    lines = LAYER.sub("", output).strip().splitlines() or ["docker pull gave no reason"]
    reason = lines[-1].removeprefix("Error response from daemon: ")
    is_desktop = False
    with suppress(StackError):
        is_desktop = engine.is_desktop()

    if "no space left" in reason.lower():
        more = "raise the disk limit in Docker Desktop's Settings, Resources" if is_desktop else "enlarge its disk"
        return StackError(f"the Docker engine's disk is full ({reason}): free space (docker system df), or {more}")
    if re.search(r"no matching manifest|no match for platform", reason):
        return RegistryError(
            f"{image} is not built for the Docker engine's platform ({reason}): use Linux containers on amd64 or arm64,"
            " and unset DOCKER_DEFAULT_PLATFORM"
        )
    if re.search(r"manifest unknown|repository does not exist|: not found$", reason):
        return StackError(f"the registry does not have {image} ({reason}): correct its name in .env or the shell")
    return _registry_error(image, reason, is_desktop=is_desktop)


def _registry_error(image: str, reason: str, *, is_desktop: bool) -> RegistryError:
    if re.search(RATE_LIMIT, reason, re.IGNORECASE):
        return RegistryError(
            f"the registry's rate limit is reached ({reason}): raise it with docker login, or try again later"
        )
    if "x509:" in reason:
        store = "your system's" if is_desktop else "the engine's host's"
        return RegistryError(
            f"the Docker engine rejects the registry's certificate ({reason}): if a proxy inspects TLS, add its CA to"
            f" {store} trusted certificates, restart Docker, and set BUILD_CA to it"
        )
    proxy = "in Docker Desktop's Settings, Resources" if is_desktop else "settings, which are not the shell's"
    offline = f", or build the images without a registry: {script(images.BUILD)}" if _is_debian() else ""
    if re.search(UNREACHABLE, reason, re.IGNORECASE):
        return RegistryError(
            f"the Docker engine cannot reach the registry ({reason}): check the network and its proxy {proxy}{offline}"
        )
    if re.search(REFUSED, reason):
        return RegistryError(
            f"a proxy or the registry refuses the Docker engine ({reason}): have the proxy allow the registry, or check"
            f" the login in the engine's proxy {proxy}{offline}"
        )
    return RegistryError(f"an image could not be pulled ({reason}): correct that, until docker pull {image} works")


def _is_debian() -> bool:
    return sys.platform == "linux" and shutil.which("apt-get") is not None
