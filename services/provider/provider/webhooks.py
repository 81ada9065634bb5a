"""At-least-once delivery of webhooks, signed according to the Standard Webhooks specification."""

import asyncio
import random
import time
from typing import Self

import aiohttp
from pydantic import SecretStr

from chassis.telemetry import get_logger
from chassis.webhooks import sign
from provider.ledger import Ledger, Webhook

CONNECTIONS = 16
TIMEOUT_SECONDS = 5.0
FIRST_BACKOFF_SECONDS = 0.5
MAX_BACKOFF_SECONDS = 60.0
GIVE_UP_SECONDS = 3600.0


class Endpoint:
    """A client for the merchant's webhook URL. Use it as an async context manager."""

    def __init__(self, url: str, secret: SecretStr, ledger: Ledger) -> None:
        self._url = url
        self._secret = secret
        self._ledger = ledger
        self._slots = asyncio.Semaphore(CONNECTIONS)  # signing and the timeout begin only once a slot is free
        self._failure: str | None = None

    async def __aenter__(self) -> Self:
        # Use a new connection for each attempt, so that a retry can reach another instance and no idle timer runs.
        connector = aiohttp.TCPConnector(force_close=True, use_dns_cache=False)
        self._session = aiohttp.ClientSession(connector=connector, timeout=aiohttp.ClientTimeout(TIMEOUT_SECONDS))
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._session.close()

    async def deliver(self, webhook: Webhook) -> None:
        """Retry the webhook until it gets a 2xx or is an hour overdue, then delete it. Raises `StoreError`."""
        backoff_seconds = FIRST_BACKOFF_SECONDS
        while failure := await self._attempt(webhook):
            if time.time() > webhook.due + GIVE_UP_SECONDS:
                get_logger().warning("webhook dropped", webhook_id=webhook.id, error=failure)
                break
            await asyncio.sleep(backoff_seconds * random.uniform(0.5, 1))  # noqa: S311  jitter, not a secret
            backoff_seconds = min(2 * backoff_seconds, MAX_BACKOFF_SECONDS)
        await self._ledger.delete_webhook(webhook)

    async def _attempt(self, webhook: Webhook) -> str | None:
        """Send the webhook once, and return the error or None. An outage is logged once, not for each webhook."""
        async with self._slots:
            signed = sign(self._secret.get_secret_value(), webhook.id, int(time.time()), webhook.body)
            headers = {**signed, "Content-Type": "application/json"}
            try:
                async with self._session.post(
                    self._url, data=webhook.body, headers=headers, allow_redirects=False
                ) as response:
                    failure = None if 200 <= response.status < 300 else f"status {response.status}"
            except (aiohttp.ClientError, TimeoutError) as error:
                failure = type(error).__name__
        if failure and failure != self._failure:
            get_logger().warning("webhook failed; retrying with backoff", webhook_id=webhook.id, error=failure)
        self._failure = failure
        return failure
