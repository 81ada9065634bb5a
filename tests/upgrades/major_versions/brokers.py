"""Other versions of RabbitMQ for a native stack or for containers, from conda-forge."""

import shlex
from pathlib import Path

from outside import conda
from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes import docker


def rabbitmq(version: str, directory: Path) -> dict[str, str]:
    """The variables with which the `quicksand` command runs this version. Its launchers are written to `directory`."""
    prefix = conda.program("rabbitmq-server", version).parents[1]
    launchers = directory / f"rabbitmq-{version}"
    launchers.mkdir(exist_ok=True)
    for name in ("rabbitmq-server", "rabbitmqctl"):
        erlang, program = (shlex.quote(str(prefix / each)) for each in ("bin", f"lib/rabbitmq/sbin/{name}"))
        (launchers / name).write_text(f'#!/bin/sh\nPATH={erlang}:$PATH exec {program} "$@"\n')
        (launchers / name).chmod(0o755)
    return {"QUICKSAND_RABBITMQ_BIN": str(launchers)}


def image(version: str) -> str:
    """Build an image with this version on top of the offline set `today`, and return its name."""
    prefix, name = conda.program("rabbitmq-server", version).parents[1], f"quicksand-test/rabbitmq:{version}"
    dockerfile = f"""
        FROM {env_file.read(CHECKOUT / "infra/offline/today.env")["IMAGE_RABBITMQ"]}
        COPY . {prefix}
        RUN chmod a+rx {" ".join(map(str, prefix.parents))}
        ENV PATH={prefix}/lib/rabbitmq/sbin:{prefix}/bin:$PATH RABBITMQ_PLUGINS_DIR={prefix}/lib/rabbitmq/plugins
        ENV RABBITMQ_MNESIA_BASE=/var/lib/rabbitmq/mnesia RABBITMQ_LOG_BASE=/tmp
    """
    docker.run("build", "--tag", name, "--file", "-", str(prefix), stdin=dockerfile, timeout_seconds=600)
    return name
