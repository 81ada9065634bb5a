"""Temporarily recreates a service's containers with other settings."""

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager

from quicksand.runtimes import docker
from quicksand.runtimes.compose import pitfalls

START_SECONDS = 180


@contextmanager
def configured(
    service: str,
    settings: Mapping[str, str],
    *,
    instances: int,
    options: Sequence[str],
    environment: Mapping[str, str],
) -> Iterator[None]:
    """Run the service's containers with these additional settings for the block."""

    def up(*files: str, stdin: str = "") -> None:
        args = ["up", "--detach", "--wait", "--no-deps", "--no-build", "--scale", f"{service}={instances}", service]
        docker.run(
            "compose", *options, *files, *args, environment=environment, stdin=stdin, timeout_seconds=START_SECONDS
        )

    try:
        up(*overriding(), stdin=override(service, settings))
        yield
    finally:
        up()


def overriding() -> list[str]:
    """Return options that make Compose read its default files, and then an override from standard input."""
    return [arg for name in ("docker-compose.yml", *pitfalls.overrides()[:1], "-") for arg in ("--file", name)]


def override(service: str, settings: Mapping[str, str]) -> str:
    """Return a Compose override file, as JSON, that sets these variables for the service."""
    return json.dumps({"services": {service: {"environment": dict(settings)}}})
