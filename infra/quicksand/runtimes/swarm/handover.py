"""Updates the passwords and keys of a running Swarm service, and nothing else.

Swarm's secrets are immutable, so the service gets new secrets, and its instances are replaced. The resulting spec is
exactly what `docker stack deploy` would produce, so that the next deployment replaces nothing. This module calls the
API, because `docker service update` lists secrets in random order. The next deployment would treat that order as a
change, and restart all Postgres nodes at once.
"""

import json
from base64 import b64encode
from collections.abc import Sequence
from operator import itemgetter
from pathlib import Path
from typing import Any
from urllib.parse import quote

import yaml

from quicksand.base.passwords import FILES
from quicksand.runtimes.docker.preflight import TOKEN_KEYS
from quicksand.runtimes.swarm import api, broker_secrets
from quicksand.runtimes.swarm.deploy import FILE, name_of
from quicksand.stack import StackError
from quicksand.stack.rotation import read

Row = dict[str, Any]

KINDS = {"secrets": "Secret", "configs": "Config"}  # maps the name in stack files and URLs to the name in API documents


class Handover:
    """Rolls out a secrets directory's content.

    With `newest`, it omits the old passwords that a rotation still keeps.
    """

    def __init__(self, stack: str, manager: Sequence[str], secrets: Path, *, newest: bool) -> None:
        self.cookie = broker_secrets.cookie(secrets)
        self._stack = stack
        self._manager = manager
        self._document: Row = yaml.safe_load(FILE.read_text())
        own = {path: (secrets / path).read_bytes() for path in (*FILES.values(), TOKEN_KEYS)}
        for path in FILES.values():
            if newest and len(lines := read(secrets / path)) > 1:
                own[path] = f"{lines[0]}\n".encode()
        self._contents = {f"${{SECRETS}}/{path}": content for path, content in own.items()}
        self._contents |= {
            f"${{RENDERED}}/{name}": text.encode() for name, text in broker_secrets.rendered(secrets).items()
        }

    @property
    def services(self) -> list[str]:
        """The services that read any of the directory's secrets."""
        return [name for name in self._document["services"] if any(self._wanted(name, kind) for kind in KINDS)]

    def outdated(self, service: str) -> bool:
        """Whether a service's spec refers to outdated secrets."""
        return not self._has(service, self._service(service)["Spec"]["TaskTemplate"])

    def begin(self, service: str) -> None:
        """If a service is outdated, start replacing its instances, without waiting."""
        row = self._service(service)
        task = row["Spec"]["TaskTemplate"]
        if self._has(service, task):
            return
        for kind, field in KINDS.items():
            wanted, references = self._wanted(service, kind), task["ContainerSpec"].get(f"{field}s", [])
            for reference in references:
                if found := wanted.get(reference["File"]["Name"]):
                    reference |= {f"{field}Name": found[0], f"{field}ID": self._stored(kind, *found)}
            references.sort(key=itemgetter(f"{field}Name"))
        api.request(self._manager, f"/services/{row['ID']}/update?version={row['Version']['Index']}", row["Spec"])

    def succeeded(self, service: str) -> bool:
        """Return true if all instances were replaced, and false after a rollback.

        Raises `StackError` while in progress.
        """
        row = self._service(service)
        if not self._has(service, row["Spec"]["TaskTemplate"]):
            return False
        tasks = api.request(self._manager, f"/tasks?filters={quote(json.dumps({'service': [row['ID']]}))}")
        renewed = [self._has(service, task["Spec"]) for task in tasks if task["Status"]["State"] == "running"]
        replaced = all(renewed) and len(renewed) >= row["Spec"]["Mode"]["Replicated"]["Replicas"]
        if not replaced or row.get("UpdateStatus", {}).get("State") == "updating":
            raise StackError(f"{service} is still being replaced: see docker service ps {self._stack}_{service}")
        return True

    def _service(self, service: str) -> Row:
        row: Row = api.request(self._manager, f"/services/{self._stack}_{service}")
        return row

    def _wanted(self, service: str, kind: str) -> dict[str, tuple[str, bytes]]:
        """Return the current name and content of a service's secrets or configs, keyed by the file in the container."""
        found = {}
        for each in self._document["services"][service].get(kind, []):
            if content := self._contents.get(self._document[kind][each["source"]]["file"]):
                found[each["target"]] = name_of(self._stack, each["source"], content), content
        return found

    def _has(self, service: str, task: Row) -> bool:
        """Whether a task spec refers only to the current secrets and configs."""
        for kind, field in KINDS.items():
            wanted = self._wanted(service, kind)
            for reference in task["ContainerSpec"].get(f"{field}s", []):
                if (found := wanted.get(reference["File"]["Name"])) and found[0] != reference[f"{field}Name"]:
                    return False
        return True

    def _stored(self, kind: str, name: str, content: bytes) -> str:
        """Create a secret or config unless it exists, and return its id. The label makes it part of the stack."""
        there = [row for row in api.request(self._manager, f"/{kind}") if row["Spec"]["Name"] == name]
        labels = {"com.docker.stack.namespace": self._stack}
        new = {"Name": name, "Labels": labels, "Data": b64encode(content).decode()}
        return str((there[0] if there else api.request(self._manager, f"/{kind}/create", new))["ID"])
