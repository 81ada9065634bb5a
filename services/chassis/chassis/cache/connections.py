"""Configures redis-py's client."""

from typing import Any

from redis.asyncio import ConnectionPool, SSLConnection
from redis.asyncio import Redis as Client
from redis.asyncio.retry import Retry
from redis.backoff import NoBackoff
from redis.credentials import CredentialProvider
from redis.exceptions import RedisError

from chassis.cache.settings import RedisSettings


def client_for(settings: RedisSettings) -> Client:
    tls_options: dict[str, Any] = {"connection_class": _TlsConnection, "settings": settings} if settings.tls else {}
    return Client(
        connection_pool=ConnectionPool(
            host=settings.host,
            port=settings.port,
            credential_provider=_Credentials(settings),
            socket_timeout=None,  # `Redis.guard` enforces one deadline for the whole call
            socket_connect_timeout=None,
            retry=Retry(NoBackoff(), 0),
            protocol=2,
            driver_info=None,
            **tls_options,
        )
    )


class _Credentials(CredentialProvider):
    """Provides the current password for each new connection. During a rotation, Redis also accepts the old password."""

    def __init__(self, settings: RedisSettings) -> None:
        self._settings = settings

    def get_credentials(self) -> tuple[str, str]:
        return self._settings.user, self._settings.password.get_secret_value()

    async def get_credentials_async(self) -> tuple[str, str]:
        return self.get_credentials()


class _TlsConnection(SSLConnection):
    """Reuses the settings' TLS context, because building a context for each connection would exceed the deadline."""

    def __init__(self, *, settings: RedisSettings, **options: Any) -> None:
        super().__init__(**options)
        self._settings = settings

    async def connect(self) -> None:
        """Connect and log in. Raises `TlsError` if TLS fails."""
        with self._settings.explaining_tls(f"Redis {self.host}:{self.port}"):
            self.ssl_context.context = self._settings.tls_context()
            try:
                await super().connect()  # type: ignore[no-untyped-call]  # the library declares no types for it
            except RedisError as error:
                if "Connection closed by server" in str(error):  # redis-py has no exception class for this case
                    raise ConnectionResetError from error
                raise
