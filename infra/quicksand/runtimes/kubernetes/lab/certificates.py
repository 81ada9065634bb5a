"""Creates the local test cluster's certificate authority, and a certificate and a kubeconfig for each user."""

import json
from pathlib import Path

from quicksand.runtimes.kubernetes.lab import host
from quicksand.runtimes.kubernetes.lab.layout import (
    API_PORT,
    API_SERVICE_ADDRESS,
    CONTEXT,
    CONTROL,
    KUBECONFIG,
    NODES,
    PKI,
    address,
)

SUBJECTS = {
    "admin": "/CN=admin/O=system:masters",
    "api": "/CN=api/O=system:masters",
    "controllers": "/CN=system:kube-controller-manager",
    "dns": "/CN=dns",
    "proxy": "/CN=system:kube-proxy",
    "scheduler": "/CN=system:kube-scheduler",
    **{node: f"/CN=system:node:{node}/O=system:nodes" for node in NODES},
}
SERVER_NAMES = {
    "api": f"IP:{address(CONTROL)},IP:{API_SERVICE_ADDRESS},DNS:kubernetes.default.svc",
    **{node: f"IP:{address(node)}" for node in NODES},
}


def create() -> None:
    """Create all certificates and kubeconfigs, unless they exist. Only root can read them."""
    if KUBECONFIG.exists():
        return
    PKI.mkdir(mode=0o700, parents=True, exist_ok=True)
    _certificate("ca", f"/CN={CONTEXT}", "-addext", "keyUsage=critical,keyCertSign")  # Python 3.13 requires keyUsage
    host.run("openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", PKI / "accounts.key")
    for user, subject in SUBJECTS.items():
        _certificate(
            user,
            subject,
            *("-CA", PKI / "ca.crt", "-CAkey", PKI / "ca.key"),
            *("-addext", "basicConstraints=CA:FALSE", "-addext", "extendedKeyUsage=serverAuth,clientAuth"),
            *(("-addext", f"subjectAltName={SERVER_NAMES[user]}") if user in SERVER_NAMES else ()),
        )
        _kubeconfig(user)
    _kubeconfig("admin").replace(KUBECONFIG)  # written last, because this file marks the work as complete


def _certificate(name: str, subject: str, *options: str | Path) -> None:
    key = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", PKI / f"{name}.key")
    host.run("openssl", "req", "-x509", *key, "-days", "3650", "-subj", subject, *options, "-out", PKI / f"{name}.crt")


def _kubeconfig(user: str) -> Path:
    cluster = {"server": f"https://{address(CONTROL)}:{API_PORT}", "certificate-authority": f"{PKI}/ca.crt"}
    credentials = {"client-certificate": f"{PKI}/{user}.crt", "client-key": f"{PKI}/{user}.key"}
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": CONTEXT,
        "contexts": [{"name": CONTEXT, "context": {"cluster": CONTEXT, "user": f"{CONTEXT}-{user}"}}],
        "clusters": [{"name": CONTEXT, "cluster": cluster}],
        "users": [{"name": f"{CONTEXT}-{user}", "user": credentials}],
    }
    file = PKI / f"{user}.conf"
    file.touch(mode=0o600)
    file.write_text(json.dumps(config, indent=2))
    return file
