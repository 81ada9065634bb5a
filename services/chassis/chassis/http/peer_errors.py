"""The errors of a query to another service."""

import aiohttp


class PeerError(aiohttp.ClientError):
    def __init__(self, name: str, status: int) -> None:
        super().__init__(f"{name} responded {status}")
        self.status = status


def is_at_fault(error: BaseException) -> bool:
    """Whether the error counts for the peer's circuit breaker."""
    return not isinstance(error, PeerError) or error.status >= 500 or error.status == 429
