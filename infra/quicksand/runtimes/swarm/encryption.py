"""Optional encryption for external Swarm clusters: TLS at the edges, and IPsec between the hosts."""

import json
import ssl
from collections.abc import Callable
from pathlib import Path
from typing import Any

from quicksand.stack import StackError

Row = dict[str, Any]

CERTIFICATE = "edge/certificate.pem"  # a file in the secrets directory, not an option that a deployment could forget
PORT = 8443  # the edge's TLS port in its container; services still call each other on 8080
MEMORY = "352m"  # the edge's limit: the usual 256 MB, plus 20 KB of TLS state for each of 4,000 connections
FIRST_NETWORK = "data"  # the network that is inspected to tell whether the stack's networks are encrypted


def certificate(secrets: Path) -> Path | None:
    """Return the file with the edges' certificate and key, if any. Raises `StackError` if HAProxy could not use it."""
    file = secrets / CERTIFICATE
    if not file.exists():
        return None
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(file, password="")
    except OSError as error:
        raise StackError(
            f"{file} cannot be used ({error}): it needs the certificate, its intermediate certificates, and the"
            " private key without a password, in PEM"
        ) from None
    return file


def enable_tls(stack: Row, file: Path) -> None:
    """Change the stack document so that the edges' published port uses TLS."""
    edge, target = stack["services"]["edge"], "edge_certificate"
    edge["environment"] |= {"EDGE_TLS_BIND": f"0.0.0.0:{PORT}", "EDGE_CERTIFICATE": f"/run/secrets/{target}"}
    edge["ports"][0]["target"] = PORT
    edge["deploy"]["resources"]["limits"]["memory"] = MEMORY
    secret = {"source": "edge-certificate", "target": target, "uid": edge["user"].partition(":")[0], "mode": 0o400}
    edge.setdefault("secrets", []).append(secret)
    stack["secrets"][secret["source"]] = {"file": str(file.resolve())}


def encrypt_networks(stack: Row) -> None:
    """Change the stack document so that traffic between hosts is encrypted with IPsec."""
    for network in stack["networks"].values():
        network["driver_opts"] = {"encrypted": "true"}


def networks_are_encrypted(name: str, run_docker: Callable[..., str], *, wanted: bool) -> bool:
    """Return whether the stack's existing networks are encrypted. For a stack without networks, return `wanted`.

    Raises `StackError` if encryption is wanted but the existing networks lack it, because networks are immutable.
    """
    network = f"{name}_{FIRST_NETWORK}"
    if network not in run_docker("network", "ls", "--format", "{{.Name}}").split():
        return wanted
    encrypted = "encrypted" in json.loads(run_docker("network", "inspect", "--format", "{{json .Options}}", network))
    if wanted and not encrypted:
        raise StackError(
            f"the networks of '{name}' are not encrypted, and cannot be changed: docker stack rm {name} removes them,"
            " and keeps the data; then deploy again"
        )
    return encrypted
