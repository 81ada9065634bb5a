"""A read-only client of the Kubernetes API, for the namespace of the pod that it runs in.

The client authenticates with the token of the pod's ServiceAccount.
"""

import json
import os
import ssl
from contextlib import closing
from dataclasses import dataclass
from http import HTTPStatus
from http.client import HTTPException, HTTPSConnection
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from quicksand.base.errors import StackError

Resource = dict[str, Any]

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
GROUPS = {"pods": "api/v1", "deployments": "apis/apps/v1", "statefulsets": "apis/apps/v1"}


@dataclass(frozen=True)
class Api:
    """An API client. `account` is the directory with the ServiceAccount's `token`, `namespace` and `ca.crt`."""

    host: str
    port: int
    account: Path = ACCOUNT
    timeout_seconds: float = 3  # less than Prometheus' scrape timeout

    @classmethod
    def of_pod(cls) -> Api:
        """The API that the kubelet has announced to this pod. Raises `StackError` outside a pod."""
        host, port = (os.environ.get(f"KUBERNETES_SERVICE_{part}", "") for part in ("HOST", "PORT"))
        if not (host and port.isdigit()):
            raise StackError("KUBERNETES_SERVICE_HOST or KUBERNETES_SERVICE_PORT is not set: run this in a pod")
        return cls(host, int(port))

    def list(self, kind: str, selector: str) -> list[Resource]:
        """The objects of a kind in `GROUPS` that match the label selector. Raises `StackError`."""
        try:
            status, body = self._get(kind, selector)
        except (OSError, HTTPException) as error:
            raise StackError(f"cannot list {kind} at the Kubernetes API: {error}") from error
        if status != HTTPStatus.OK:
            raise StackError(f"cannot list {kind}: the Kubernetes API responds with status {status}")
        items: list[Resource] = json.loads(body)["items"]
        return items

    def _get(self, kind: str, selector: str) -> tuple[int, bytes]:
        # Read the token for each request, because the kubelet rotates it.
        token, namespace = ((self.account / name).read_text().strip() for name in ("token", "namespace"))
        tls = ssl.create_default_context(cafile=self.account / "ca.crt")
        tls.verify_flags &= ~ssl.VERIFY_X509_STRICT  # the CAs of older clusters lack extensions that strict mode needs
        path = f"/{GROUPS[kind]}/namespaces/{namespace}/{kind}?{urlencode({'labelSelector': selector})}"
        with closing(HTTPSConnection(self.host, self.port, timeout=self.timeout_seconds, context=tls)) as connection:
            connection.request("GET", path, headers={"Authorization": f"Bearer {token}"})
            response = connection.getresponse()
            return response.status, response.read()
