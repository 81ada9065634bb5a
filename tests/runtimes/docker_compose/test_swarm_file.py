"""Docker's command line accepts the generated Swarm file."""

import subprocess

from quicksand.base.checkout import CHECKOUT
from quicksand.dev.generate.swarm import STACK


def test_docker_takes_the_file() -> None:
    lines = [*(CHECKOUT / ".env").read_text().splitlines(), "SECRETS=/secrets", "RENDERED=/rendered"]
    variables = dict(line.split("=", 1) for line in lines if "=" in line and not line.startswith("#"))
    done = subprocess.run(
        ["docker", "stack", "config", "--compose-file", str(CHECKOUT / STACK)],
        env={"PATH": "/usr/local/bin:/usr/bin:/bin", **variables, "COMPOSE_PROJECT_NAME": "quicksand"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
