"""Generates the list of production's risks for plain Compose, whose check is infra/compose/check-risks."""

import json
from collections.abc import Iterable, Mapping

from quicksand.runtimes.docker.containers import RISKS_CHECK
from quicksand.stack.risks import PLAIN_TEXT, RISKS

SHELL_IMAGE = "${IMAGE_HAPROXY}"  # every stack has this image, also that of a release's bundle
# The image keeps nothing of the external servers' settings, which only the check reads.
DOCKERFILE = """\
FROM scratch AS servers
COPY *.env /
FROM {image}
USER 0
{arguments}RUN --mount=from=servers,target=/servers --mount=type=secret,id=check-risks sh /run/secrets/check-risks
"""
ON_OWN_SERVERS = f"""
  {RISKS_CHECK}:
    build: {{context: "${{OWN_SERVERS}}", args: {{BACKUP_CONF: external, SIDECARS: ""}}}}
"""


def container(sidecars: Iterable[Mapping[str, str]]) -> str:
    """Return the check's part of generated.yml. `sidecars` has each sidecar's variables, as Compose expressions."""
    passed = dict.fromkeys(risk.variable for risk in RISKS if risk.variable and risk is not PLAIN_TEXT)
    rows = (f"{risk.name} {risk.variable or 'NEVER'} {risk.means}; {risk.repair}".replace("$", "$$") for risk in RISKS)
    servers = " ".join(f"{one['QS_DATABASE_HOSTS']}={one['QS_DATABASE_TLS']}" for one in sidecars)
    names = ("ENVIRONMENT", "ACCEPT_RISKS", "RISKS", "SIDECARS", *passed)
    dockerfile = DOCKERFILE.format(image=SHELL_IMAGE, arguments="".join(f"ARG {name}\n" for name in names))
    return "".join(
        [
            f"  {RISKS_CHECK}:\n    build:\n      dockerfile_inline: |\n",
            *(f"        {line}\n" for line in dockerfile.splitlines()),
            "      args:\n",
            *(f'        {name}: "${{{name}:-}}"\n' for name in passed),
            f"        SIDECARS: {json.dumps(servers)}\n",
            "        RISKS: |\n",
            *(f"          {' '.join(row.split())}\n" for row in rows),
        ]
    )
