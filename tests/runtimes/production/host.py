"""An operator's host: a copy of the checkout, an empty home directory, and a new shell for each command."""

import os
import pty
import re
import subprocess
import time
from contextlib import contextmanager
from pathlib import Path

import yaml

from docker_compose.live.conftest import have_images
from outside.checkout import copied
from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import HOST, free_base
from quicksand.runtimes.docker import building, engine, images, ports

NAME = os.environ.get("COMPOSE_STACK", "quicksand-production")
# The pages' example hosts, and the containers that stand in for them.
HOSTS = {**dict.fromkeys(("smtp.example.com", "pager.example", "login.example"), "outside"), "s3.example": "bucket"}
HOSTS |= {f"{name}.example.com": name for name in ("db", "mq", "cache")}


def printed(link, language):
    """The first code block of this language at a link among the how-to guides."""
    page, _, anchor = link.partition("#")
    text = (CHECKOUT / "docs" / "how-to" / page).read_text()
    if anchor:
        text = re.split(rf"(?mi)^#+ {anchor.replace('-', '[ .]+')}$", text)[1]
    block = next(block for kind, block in re.findall(r"(?ms)^```(\w*)\n(.*?)^```", text) if kind == language)
    for example, container in HOSTS.items():
        block = block.replace(example, container)
    return block


def risks_of_engine():
    """The risks that this host's Docker adds to those of the stack."""
    return ["old-docker"] if engine.exposure_warning() else []


@contextmanager
def new_host(directory):
    """A host without a stack. Afterwards, its stack and the data are deleted."""
    with copied(directory) as checkout, host_of(checkout) as host:
        yield host


@contextmanager
def host_of(checkout):
    """The same, with this clone of any version."""
    have_images()
    host = Host(checkout, checkout.parent / "home")
    try:
        yield host
    finally:
        host.shell(f"quicksand down --runtime compose --volumes --confirm {NAME}")


class Host:
    def __init__(self, checkout: Path, home: Path):
        self.checkout, self.home, self.secrets = checkout, home, home / "quicksand-secrets"
        self.ports = ports.block(free_base())
        chosen = images.choose().variables
        env_file.write(checkout / ".env", self.ports)
        # At the end, so that they do not conflict with the pins of an upgrade.
        self.append(".env", "\n".join(f"{name}={chosen[name]}" for name in chosen if name.startswith("IMAGE_")))
        if "grafana" not in chosen["COMPOSE_PROFILES"]:
            (checkout / ".env").write_text((checkout / ".env").read_text().replace("},grafana", "}"))
        self.save(home / "bin" / "quicksand", f'#!/bin/sh\nexec {checkout}/.venv/bin/python -m quicksand "$@"\n', 0o755)
        self.variables = {"DOCKER_CONFIG": str(Path.home() / ".docker"), **os.environ, **building.variables()}
        self.variables |= {"HOME": str(home), "PATH": f"{home}/bin:{os.environ['PATH']}"}
        self.variables |= {"STACK": NAME, "COMPOSE_PROJECT_NAME": NAME}
        for name in ("ENVIRONMENT", "SECRETS", "COMPOSE_FILE", "CONFIRM", "PYTHONPATH"):
            self.variables.pop(name, None)

    def url(self, name):
        """The address of a published port, such as that of EDGE."""
        return f"http://{HOST}:{self.ports[f'{name}_PORT']}"

    def spare_port(self, number):
        """A port in the stack's block that only the native runtime uses."""
        return int(self.ports["EDGE_PORT"]) + 20 + number

    def shell(self, command, *, status=0, stdin=subprocess.DEVNULL):
        """What it prints on both streams."""
        began = time.monotonic()
        streams = {"stdin": stdin, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
        done = subprocess.run(["bash", "-ec", command], cwd=self.checkout, env=self.variables, check=False, **streams)
        print(f"{time.monotonic() - began:4.0f} s  {command}", flush=True)
        assert status in {None, done.returncode}, f"{command}\n{done.stdout[-6000:]}"
        return done.stdout

    def steps(self, block):
        """Run each line in a new shell. Returns the output by line."""
        return {line: self.shell(line) for line in block.splitlines()}

    def at_terminal(self, command, typed, *, status):
        keyboard, terminal = pty.openpty()
        with os.fdopen(keyboard, "wb", buffering=0) as keys, os.fdopen(terminal) as stdin:
            keys.write(f"{typed}\n".encode())
            return self.shell(command, status=status, stdin=stdin)

    def save(self, file, text, mode=0o644):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(mode)

    def append(self, name, text):
        """Replaces the file, as many editors do. A mount of the file alone then keeps the old one."""
        file = self.checkout / name
        self.save(new := file.with_name("edited"), f"{file.read_text()}\n{text}\n")
        new.replace(file)

    def accept(self, *risks):
        """Accept these risks and the engine's, and no others."""
        self.append(".env", f"ACCEPT_RISKS={','.join([*risks, *risks_of_engine()])}")

    def override(self, document):
        """Add to docker-compose.override.yml."""
        file = self.checkout / "docker-compose.override.yml"
        services = yaml.safe_load(file.read_text())["services"] if file.exists() else {}
        for name, fields in document["services"].items():
            services[name] = services.get(name, {}) | fields
        file.write_text(yaml.safe_dump({"services": services}))
