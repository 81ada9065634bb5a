"""A client that writes down everything it asks and is told, for `verify` to hold against the system."""

import asyncio
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import aiohttp

from outside.http import Answer
from outside.shop import TOKEN, Shop
from quicksand.verify.client_record import Recorder
from quicksand.verify.exchange import Exchange
from quicksand.verify.lines import Status

KEY = "Idempotency-Key"


class RecordingShop(Shop):
    """The same, with a record in the file `told`, as long as one is named."""

    told: Path | None = None

    async def ask(
        self,
        method: str,
        path: str,
        *,
        customer: str | None = None,
        body: object = None,
        headers: Mapping[str, Any] | None = None,
    ) -> Answer:
        """Any request, and a line of the record about it, even if it has no answer."""
        given = headers or {}
        carried = self.token is not None and given.get(TOKEN, self.token) == self.token
        asked = {"body": body, "customer": customer, "key": given.get(KEY), "token": carried}
        sent = time.time()
        try:
            answer = await super().ask(method, path, customer=customer, body=body, headers=headers)
        except (aiohttp.ClientError, OSError, asyncio.CancelledError):  # the last: whoever asked has waited long enough
            self._record(method, path, sent, "timeout", **asked)
            raise
        self._record(method, path, sent, answer.status, answer=_document(answer), headers=answer.headers, **asked)
        return answer

    def _record(self, method: str, path: str, sent: float, status: Status, **rest: Any) -> None:
        if self.told is not None:
            with Recorder(self.told) as recorder:
                recorder.add(Exchange(method, path, sent, time.time(), status, **rest).line)


def _document(answer: Answer) -> Any:
    try:
        return answer.json()
    except ValueError:
        return None
