"""For machines of one's own, and not in the lab: TLS at the edges, and encrypted networks between the machines."""

import json
import ssl
from collections.abc import Callable
from pathlib import Path
from typing import Any

from quicksand.stack import StackError

Row = dict[str, Any]

CERTIFICATE = "edge/certificate.pem"  # below the directory of secrets: whoever deploys without it has none at all
PORT = 8443  # inside; services go on asking each other at 8080
MEMORY = "352m"  # beside the 256 of every edge, TLS takes 20 KB for each of 4,000 connections
FIRST_NETWORK = "data"


def certificate(secrets: Path) -> Path | None:
    """The edges' own, with its private key, if there is one. Raises `StackError` where HAProxy could not use it."""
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


def answer_over_tls(stack: Row, file: Path) -> None:
    """Let the edges' published port speak TLS."""
    edge, target = stack["services"]["edge"], "edge_certificate"
    edge["environment"] |= {"EDGE_TLS_BIND": f"0.0.0.0:{PORT}", "EDGE_CERTIFICATE": f"/run/secrets/{target}"}
    edge["ports"][0]["target"] = PORT
    edge["deploy"]["resources"]["limits"]["memory"] = MEMORY
    secret = {"source": "edge-certificate", "target": target, "uid": edge["user"].partition(":")[0], "mode": 0o400}
    edge.setdefault("secrets", []).append(secret)
    stack["secrets"][secret["source"]] = {"file": str(file.resolve())}


def encrypt_networks(stack: Row) -> None:
    """Let the engines encrypt what containers on different machines say to each other (IPsec)."""
    for network in stack["networks"].values():
        network["driver_opts"] = {"encrypted": "true"}


def networks_are_encrypted(name: str, ask: Callable[..., str], *, wanted: bool) -> bool:
    """Whether those that the stack has are, else whether it is wanted: a stack's networks stay as they were made.

    Raises `StackError` where it is wanted, and they are not.
    """
    network = f"{name}_{FIRST_NETWORK}"
    if network not in ask("network", "ls", "--format", "{{.Name}}").split():
        return wanted
    encrypted = "encrypted" in json.loads(ask("network", "inspect", "--format", "{{json .Options}}", network))
    if wanted and not encrypted:
        raise StackError(
            f"the networks of '{name}' are not encrypted, and cannot be changed: docker stack rm {name} removes them,"
            " and keeps the data; then deploy again"
        )
    return encrypted
