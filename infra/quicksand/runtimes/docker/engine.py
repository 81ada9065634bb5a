"""Checks that this host's Docker engine and Compose plugin can run the stack."""

import re

from quicksand.runtimes import docker
from quicksand.runtimes.docker import OR_NATIVE
from quicksand.stack import StackError

MIN_COMPOSE = (2, 25)  # older versions reject `extends` in an included file, or cannot find the extended file
MIN_MEMORY_BYTES = 3 * 1024**3  # 1 GiB for the stack, the rest for builds and load
FIXED_IN = 28  # before this version, hosts on the same network could connect to ports published on loopback
TIMEOUT_SECONDS = 5.0


def check_requirements() -> str:
    """Return the versions of the engine and of Compose. Raises `StackError` if either is missing or insufficient."""
    return f"{_engine()} and {_compose()}"


def exposure_warning() -> str:
    """Return a warning if this Docker version exposes ports on 127.0.0.1 to other hosts, or else an empty string.

    Docker Desktop is safe, because its engine runs in a private VM. Podman has other version numbers, and is skipped.
    """
    parts = "{{.Server.Platform.Name}}{{range .Server.Components}}\n{{.Name}} {{.Version}}{{end}}"
    platform, *components = docker.run("version", "--format", parts, timeout_seconds=TIMEOUT_SECONDS).split("\n")
    found = [re.match(r"Engine (\d+)", component) for component in components]
    if "Desktop" in platform or not any(one and int(one[1]) < FIXED_IN for one in found):
        return ""
    return (
        f"warning: before Docker {FIXED_IN}, other hosts on the same network can reach all ports of this stack, though"
        " they are on 127.0.0.1: upgrade Docker, or use a network that you trust"
    )


def is_desktop() -> bool:
    """Whether the engine is Docker Desktop's, which may also serve Linux or WSL. Raises `StackError`."""
    return "Docker Desktop" in docker.run("info", "--format", "{{.OperatingSystem}}", timeout_seconds=TIMEOUT_SECONDS)


def _engine() -> str:
    try:
        output = docker.run("info", "--format", "{{.ServerVersion}}\t{{.MemTotal}}", timeout_seconds=TIMEOUT_SECONDS)
    except StackError as error:
        if "no docker command" in str(error):
            raise
        raise StackError(f"no Docker engine responds ({error}): start it{OR_NATIVE}") from None
    version, _, memory = output.strip().partition("\t")
    if not version:
        raise StackError(f"no Docker engine responds: start it{OR_NATIVE}")
    if memory.isdigit() and int(memory) < MIN_MEMORY_BYTES:
        raise StackError(
            f"the Docker engine has {int(memory) / 1024**3:.1f} GiB of memory, the stack needs"
            f" {MIN_MEMORY_BYTES >> 30} GiB: give it more (Docker Desktop: Settings, Resources){OR_NATIVE}"
        )
    return f"Docker engine {version}"


def _compose() -> str:
    try:
        text = docker.run("compose", "version", "--short", timeout_seconds=TIMEOUT_SECONDS).strip()
    except StackError:
        raise StackError(f"docker has no Compose plugin: install docker-compose-plugin{OR_NATIVE}") from None
    found = re.match(r"v?(\d+)\.(\d+)", text)
    if found and (int(found[1]), int(found[2])) < MIN_COMPOSE:
        least = ".".join(map(str, MIN_COMPOSE))
        raise StackError(f"Compose {text} is too old: install {least} or newer{OR_NATIVE}")
    return f"Compose {text.removeprefix('v')}"
