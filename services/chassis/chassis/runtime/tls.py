"""TLS to a server: the settings, and an error message for each way in which TLS can fail.

The server's certificate and host name are always verified: no setting turns that off. Each new connection uses the
current files, so that a certificate can be renewed without a restart.
"""

import os
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from typing import ClassVar, NamedTuple, Self

from pydantic import Field, ValidationInfo, field_validator, model_validator

from chassis.runtime.settings import PREFIX, SettingsGroup
from chassis.telemetry import get_logger

# OpenSSL's results of checking a certificate (x509_vfy.h).
NOT_YET_VALID, EXPIRED = 9, 10
OTHER_NAME = (62, 64)  # the host name, or the IP address, does not match
UNKNOWN_ISSUER = (2, 18, 19, 20, 21)
# OpenSSL's reason codes: first for a response that is not TLS, then for the server's alerts.
PLAIN = ("WRONG_VERSION_NUMBER", "RECORD_LAYER_FAILURE", "UNKNOWN_PROTOCOL", "PACKET_LENGTH_TOO_LONG")
CLIENT_REJECTED = ("ALERT_CERTIFICATE", "ALERT_BAD_CERTIFICATE", "ALERT_UNKNOWN_CA", "ALERT_UNSUPPORTED_CERTIFICATE")
CLOSED_ERRORS = (ConnectionResetError, BrokenPipeError, ssl.SSLEOFError, EOFError)


class TlsError(ConnectionError):
    """TLS with a server has failed. The message names the server, says why, and what to do."""


class NotOfferedError(ConnectionError):
    """The server does not offer TLS. `TlsSettings.explaining_tls` turns this into a `TlsError`."""


class Variables(NamedTuple):
    """The names of one server's TLS variables, for error messages."""

    tls: str
    ca_file: str
    certificate_file: str

    @classmethod
    def of(cls, group: str) -> Self:
        """Return the names for a settings group: `"redis"` gives `QS_REDIS_TLS`, and so on."""
        return cls(*(f"{PREFIX}{group}_{name}".upper() for name in cls._fields))


class TlsSettings(SettingsGroup):
    """The base of the settings for a server that may use TLS. Certificate and host name are always verified.

    Validation fails if a file cannot be loaded, or is set while `tls` is off. A subclass sets `variables`.
    """

    variables: ClassVar[Variables] = Variables("tls", "ca_file", "certificate_file")

    tls: bool = Field(default=False, description="connect with TLS, and verify the server's certificate and host name")
    ca_file: str = Field(default="", description="trusted CA certificates (PEM); empty: the system's")
    certificate_file: str = Field(default="", description="client certificate (PEM), for mutual TLS (mTLS)")
    key_file: str = Field(default="", description="its unencrypted private key; empty: in the certificate's file")

    @field_validator("ca_file", "certificate_file", "key_file")
    @classmethod
    def check_file(cls, value: str, info: ValidationInfo) -> str:
        if value and info.data.get("tls") is False:
            raise ValueError(f"is set while TLS is off: set {cls.variables.tls}=true, or remove it")
        if value and not (os.path.isfile(value) and os.access(value, os.R_OK)):  # noqa: PTH113  `Path` may raise
            raise ValueError(f"names '{value}', which this process cannot read: correct the path, or the file's mode")
        return value

    @model_validator(mode="after")
    def check_contents(self) -> Self:
        """Load the files, so that an invalid file stops the start, and the first connection need not load them."""
        if self.key_file and not self.certificate_file:
            raise ValueError(f"has a key without a certificate: set {self.variables.certificate_file}, too")
        self.tls_context()
        return self

    def tls_context(self) -> ssl.SSLContext | None:
        """Return the SSL context for a new connection, or `None` if TLS is off. Changed files are reloaded.

        Raises `ConnectionError` while a changed `ca_file` cannot be loaded.
        """
        return _files(self.ca_file, self.certificate_file, self.key_file).context() if self.tls else None

    @contextmanager
    def explaining_tls(self, server: str) -> Iterator[None]:
        """Wrap a block that connects to `server`. An error that TLS has caused is raised as a `TlsError`."""
        try:
            yield
        except Exception as error:
            if self.tls and (reason := _reason(error, self.variables)):
                raise TlsError(f"{server} {reason}") from error
            raise


class _Files:
    """Caches an SSL context until a file changes: building a context takes up to 50 ms."""

    def __init__(self, ca_file: str, certificate_file: str, key_file: str) -> None:
        self._paths = ca_file, certificate_file, key_file
        self._loaded_stamps = [*map(_stamp, self._paths)]
        self._context = _load(*self._paths)

    def context(self) -> ssl.SSLContext:
        try:
            if (stamps := [*map(_stamp, self._paths)]) != self._loaded_stamps:
                self._context = _load(*self._paths)
                self._loaded_stamps = stamps  # after the load, so that a failed load is retried
        except ValueError as error:
            if stamps[0] != self._loaded_stamps[0]:  # the old context may trust a CA that has been removed
                raise TlsError(f"the changed TLS configuration {error}") from None
            # A renewal replaces the certificate and its key one after the other.
            get_logger().warning("the client certificate cannot be loaded; the old one stays in use", error=str(error))
        return self._context


def _stamp(path: str) -> tuple[int, int, int] | None:
    try:
        status = os.stat(path)  # noqa: PTH116  `Path("")` would be the working directory
    except OSError:
        return None
    return status.st_ino, status.st_size, status.st_ctime_ns


_files = cache(_Files)


def _load(ca_file: str, certificate_file: str, key_file: str) -> ssl.SSLContext:
    """Build an SSL context from the files. Raises `ValueError` that names the invalid file."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # verifies certificate and host name; requires TLS 1.2 or newer
    try:
        if certificate_file:
            context.load_cert_chain(certificate_file, key_file or None, password="")  # never prompt for a password
    except OSError:
        raise ValueError(
            f"has no certificate in '{certificate_file}' with its key in '{key_file or certificate_file}':"
            " give both in PEM, and the key without a password"
        ) from None
    try:
        if ca_file:
            context.load_verify_locations(ca_file)
        else:
            context.load_default_certs()  # this slow step comes last, because a failing load is retried often
    except OSError:
        raise ValueError(f"has no certificate in '{ca_file}': put the authority's there, in PEM") from None
    return context


def _causes(error: BaseException | None) -> Iterator[BaseException]:
    seen: set[int] = set()
    while error is not None and id(error) not in seen:
        seen.add(id(error))
        yield error
        wrapped = (each for each in error.args if isinstance(each, BaseException))  # urllib3 keeps the cause in `args`
        error = error.__cause__ or error.__context__ or next(wrapped, None)


def _reason(error: BaseException, variables: Variables) -> str | None:
    for cause in _causes(error):
        if isinstance(cause, ssl.SSLCertVerificationError):
            return _untrusted(cause, variables)
        if isinstance(cause, NotOfferedError):
            return plain(variables)
        if isinstance(cause, ssl.SSLError) and not isinstance(cause, CLOSED_ERRORS) and getattr(cause, "reason", None):
            return _handshake_failed(cause.reason, variables)
    return _closed_early(variables) if any(isinstance(cause, CLOSED_ERRORS) for cause in _causes(error)) else None


def _untrusted(error: ssl.SSLCertVerificationError, variables: Variables) -> str:
    if error.verify_code == EXPIRED:
        return "has a certificate that has expired: renew it, or correct this host's clock"
    if error.verify_code == NOT_YET_VALID:
        return "has a certificate that is not valid yet: correct this host's clock, or wait"
    if error.verify_code in OTHER_NAME:
        return "has a certificate for another name: connect by a name that is in the certificate"
    if error.verify_code in UNKNOWN_ISSUER:
        return f"has a certificate of an unknown issuer: name a file with the issuer's in {variables.ca_file}"
    return f"has a certificate that cannot be trusted ({error.verify_message}): replace it, or its CA's"


def _handshake_failed(reason: str, variables: Variables) -> str:
    if reason in PLAIN:
        return plain(variables)
    if any(alert in reason for alert in CLIENT_REJECTED):
        return wants_certificate(variables)
    return f"has broken off TLS ({reason}): let it offer TLS 1.2 or newer, and see {variables.certificate_file}"


def plain(variables: Variables) -> str:
    """Return the message for a server that does not speak TLS."""
    return f"does not speak TLS: use its port for TLS, turn TLS on there, or change {variables.tls}"


def wants_certificate(variables: Variables) -> str:
    return f"wants a client certificate that it trusts: name a valid one in {variables.certificate_file}"


def _closed_early(variables: Variables) -> str:
    """Return the message for a closed socket. The cause is unknown, because the server's TLS alert may be lost."""
    return (
        "has closed the connection while TLS began: see that it is up and speaks TLS on this port,"
        f" and whether it wants a client certificate in {variables.certificate_file}"
    )
