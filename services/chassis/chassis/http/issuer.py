"""The keys of an OpenID Connect issuer: found by discovery, cached, and fetched again in the background.

Requests never call the issuer themselves: a single background loop does. A request whose token has an unknown `kid`
(key id) wakes that loop, and waits for the fetch. While the issuer is down or responds with garbage, the last good keys
stay valid. A JWKS without a usable key revokes them.

PyJWT's `PyJWKClient` is not used, because it would block the event loop, and has no discovery.
"""

import asyncio
import json
import ssl
import time
from http import HTTPStatus

import aiohttp
import jwt

from chassis.http import metrics
from chassis.http.keys import Keys, KeySetError, NoKeyError, TokenSettings, listed, parse
from chassis.http.problems import LATER, ProblemError, shortened
from chassis.runtime import Loop, SettingsError
from chassis.telemetry import get_logger

DISCOVERY = "/.well-known/openid-configuration"
MAX_DOCUMENT_BYTES = 256 * 1024
UNAVAILABLE = {**LATER, "X-Unavailable": "issuer"}  # tells the edge proxy that this 503 does not mean overload


class IssuerError(Exception):
    """The issuer's keys cannot be fetched. The message names the URL and the reason."""


class Issuer:
    """The keys of one issuer, by `kid`. The keys are fetched only while `run` is running."""

    timeout_seconds = 5.0  # the timeout for discovery and the key fetch together
    min_interval_seconds = 1.0  # the minimum time between fetches, however many unknown keys are requested
    retry_seconds = 5.0  # the delay after a failed fetch
    wait_seconds = 3.0  # how long a request waits for a fetch
    # How many requests may wait for a fetch. Anybody can send an unknown `kid`, so waiters must not use up the server.
    max_waiting = 32

    def __init__(self, settings: TokenSettings, *, production: bool) -> None:
        """Raises `SettingsError` for a URL without TLS in production, and for an unusable CA file."""
        for name, url in (("ISSUER", settings.issuer), ("KEYS_URL", settings.keys_url)):
            if production and url and not _is_https(url):
                raise SettingsError(f"wrong settings: QS_TOKEN_{name} is {url}: use https in production")
        try:
            self._tls = ssl.create_default_context(cafile=settings.ca_file or None)
        except OSError as error:
            raise SettingsError(
                f"wrong settings: QS_TOKEN_CA_FILE {settings.ca_file}: {error.strerror}; name a file in PEM"
            ) from None
        self.url = settings.issuer
        self.failure = ""  # why the last fetch has failed
        self._settings = settings
        self._keys: Keys = {}
        self._keys_url = settings.keys_url
        self._discovery_due = 0.0
        self._begun = self._ended = self._waiting = 0  # counts of fetches begun and ended, and of waiting requests
        self._fetched = asyncio.Condition()
        self._loop = Loop(
            "fetching the issuer's keys", self._step, settings.refresh_seconds, window_seconds=self.min_interval_seconds
        )

    async def run(self) -> None:
        """Keep the keys up to date, until cancelled."""
        await self._loop.run()

    def fault(self) -> str | None:
        """Return why the issuer's tokens cannot be checked, or `None` if they can."""
        return f"no keys of the issuer are known: {self.failure}" if self.failure and not self._keys else None

    def find(self, kid: str) -> jwt.PyJWK | None:
        """The cached key with this `kid`, or `None`."""
        return self._keys.get(kid)

    async def look_up(self, kid: str) -> jwt.PyJWK | None:
        """Return the key with this `kid`, or `None` if the issuer has none. Unlike `find`, this fetches an unknown key.

        Raises `ProblemError` (503) if the keys cannot be fetched now. A 401 would make a client drop a valid token.
        """
        if kid in self._keys:
            return self._keys[kid]
        self._loop.wake()
        if self.failure or self._waiting >= self.max_waiting:
            raise unavailable()
        next_fetch = self._begun + 1  # wait for a new fetch, as the running fetch may predate the key
        self._waiting += 1
        try:
            async with asyncio.timeout(self.wait_seconds), self._fetched:
                await self._fetched.wait_for(lambda: kid in self._keys or self.failure or self._ended >= next_fetch)
        except TimeoutError:
            raise unavailable() from None
        finally:
            self._waiting -= 1
        if kid not in self._keys and self.failure:
            raise unavailable()
        return self._keys.get(kid)

    async def fetch(self) -> Keys:
        """Fetch the usable keys that the issuer publishes now. Raises `IssuerError`."""
        connector = aiohttp.TCPConnector(ssl=self._tls)
        try:
            async with asyncio.timeout(self.timeout_seconds), aiohttp.ClientSession(connector=connector) as session:
                if not self._settings.keys_url and (self.failure or time.monotonic() >= self._discovery_due):
                    self._keys_url = await self._discover(session)
                    self._discovery_due = time.monotonic() + self._settings.refresh_seconds
                return parse(await _get(session, self._keys_url), listed(self._settings.algorithms))
        except TimeoutError:
            raise IssuerError(f"{self.url} has not responded within {self.timeout_seconds:g} s") from None
        except KeySetError as error:
            if isinstance(error, NoKeyError):
                self._keys = {}
            raise IssuerError(f"{self._keys_url} {error}") from None

    async def _discover(self, session: aiohttp.ClientSession) -> str:
        """Fetch the URL of the keys (OpenID Connect Discovery 1.0, section 4)."""
        url = self.url.rstrip("/") + DISCOVERY
        body = await _get(session, url)
        try:
            document = json.loads(body)
            issuer, keys_url = str(document["issuer"]), str(document["jwks_uri"])
        except ValueError, LookupError, TypeError, RecursionError:
            raise IssuerError(f"{url} is no discovery document with `issuer` and `jwks_uri`") from None
        if issuer != self.url:
            raise IssuerError(f"{url} names the issuer '{shortened(issuer)}': QS_TOKEN_ISSUER must be exactly the same")
        if _is_https(self.url) and not _is_https(keys_url):
            raise IssuerError(f"{url} names keys without TLS, {shortened(keys_url)}: correct the issuer's public URL")
        return keys_url

    async def _step(self) -> None:
        self._begun += 1
        try:
            keys = await self.fetch()
        except IssuerError as error:
            metrics.TOKEN_KEY_FETCHES.labels("failed").inc()
            if str(error) != self.failure:
                get_logger().warning("the issuer's keys cannot be fetched", error=str(error), valid=sorted(self._keys))
            self.failure = str(error)
            self._loop.wake_within(self.retry_seconds)
        else:
            metrics.TOKEN_KEY_FETCHES.labels("ok").inc()
            if self.failure or keys.keys() != self._keys.keys():
                get_logger().info("fetched the issuer's keys", kids=sorted(keys))
            self._keys, self.failure = {kid: self._kept(kid, key) for kid, key in keys.items()}, ""
        self._ended = self._begun
        async with self._fetched:
            self._fetched.notify_all()

    def _kept(self, kid: str, key: jwt.PyJWK) -> jwt.PyJWK:
        """Return the cached key object if the key is unchanged, as a new object would invalidate all cached tokens."""
        known = self._keys.get(kid)
        return known if known and (known.algorithm_name, known.key) == (key.algorithm_name, key.key) else key


async def _get(session: aiohttp.ClientSession, url: str) -> bytes:
    """GET a body of limited size. A redirect is not followed, because it could leave TLS. Raises `IssuerError`."""
    body = bytearray()
    try:
        async with session.get(url, headers={"Accept": "application/json, */*"}, allow_redirects=False) as response:
            if response.status != HTTPStatus.OK:
                raise IssuerError(f"{url} responds with {response.status}")
            async for chunk in response.content.iter_any():
                body += chunk
                if len(body) > MAX_DOCUMENT_BYTES:
                    raise IssuerError(f"{url} responds with more than {MAX_DOCUMENT_BYTES} bytes")
    except (aiohttp.ClientError, OSError, ValueError) as error:
        raise IssuerError(f"{url} cannot be fetched ({type(error).__name__}: {error})") from None
    return bytes(body)


def _is_https(url: str) -> bool:
    return url.lower().startswith("https://")


def unavailable() -> ProblemError:
    return ProblemError(
        503, "the token cannot be checked, as its issuer's keys are unavailable; try again", headers=UNAVAILABLE
    )
