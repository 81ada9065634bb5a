"""An authority of a test's own, and the certificates that it issues."""

import ssl
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path
from uuid import uuid4

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from quicksand.base.ports import HOST

PEM = serialization.Encoding.PEM


@dataclass(frozen=True)
class Issued:
    """The files of a certificate and its key; `both` has the two in one."""

    certificate: Path
    key: Path
    both: Path

    def serving(self, clients_of: Authority | None = None) -> ssl.SSLContext:
        """For a server. With `clients_of`, it wants a client certificate of that authority."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.both)
        if clients_of:
            context.verify_mode = ssl.CERT_REQUIRED
            context.load_verify_locations(clients_of.file)
        return context


class Authority:
    """`file` is its own certificate. All files are in `directory`, and readable for whoever may enter that."""

    def __init__(self, directory: Path, *, key_usage: bool = True) -> None:
        self._directory = directory
        self._key = ec.generate_private_key(ec.SECP256R1())
        self._name = _name()
        self.file = directory / f"ca-{uuid4().hex}.pem"
        own = self._builder(self._name, self._key, (-30, 30))
        own = own.add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        if key_usage:  # it signs
            own = own.add_extension(x509.KeyUsage(*[False] * 5, *[True] * 2, *[False] * 2), critical=True)
        self.file.write_bytes(own.sign(self._key, hashes.SHA256()).public_bytes(PEM))

    def issue(self, address: str = HOST, *, days: tuple[int, int] = (-1, 1), host_name: str = "") -> Issued:
        """A certificate for this address and host name, valid between these days from now."""
        key = ec.generate_private_key(ec.SECP256R1())
        host_names = [x509.DNSName(host_name)] if host_name else []
        names = x509.SubjectAlternativeName([x509.IPAddress(ip_address(address)), *host_names])
        signed = self._builder(_name(), key, days).add_extension(names, critical=False).sign(self._key, hashes.SHA256())
        private = key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
        stem = self._directory / uuid4().hex
        issued = Issued(*map(stem.with_suffix, (".crt", ".key", ".pem")))
        issued.certificate.write_bytes(signed.public_bytes(PEM))
        issued.key.write_bytes(private)
        issued.both.write_bytes(signed.public_bytes(PEM) + private)
        return issued

    def _builder(
        self, subject: x509.Name, key: ec.EllipticCurvePrivateKey, days: tuple[int, int]
    ) -> x509.CertificateBuilder:
        begin, end = (datetime.now(UTC) + timedelta(days=day) for day in days)
        return (
            x509.CertificateBuilder(self._name, subject, key.public_key(), x509.random_serial_number(), begin, end)
            .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
            .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(self._key.public_key()), critical=False)
        )


def _name() -> x509.Name:
    return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, uuid4().hex)])
