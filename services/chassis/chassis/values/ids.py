"""UUIDv7 ids (RFC 9562) whose random bits are a hash, so that the same arguments always give the same id."""

import hashlib
from datetime import UTC, date, datetime, time, timedelta
from uuid import UUID

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
# How far in the future an id's time may be; callers use that time to tell whether an idempotency key has expired.
MAX_AHEAD = timedelta(hours=12)


def derived_id(start: date | datetime, *parts: str | int | UUID) -> UUID:
    """Return a deterministic id for something that exists once per period, such as a member's monthly invoice.

    The id is a UUIDv7 made of the period's `start` and a hash of `parts`, and never changes between releases. So a job
    that runs again, as after a restore, creates the same ids, and an external system recognizes them as idempotency
    keys. A `date` means its midnight in UTC.

    Raises `TypeError` for a part of another type. Raises `ValueError` for a time without a zone, or more than 12 hours
    ahead: to bill in advance, pass the start of the current period, and the billed period as a part.

    ```python
    invoice_id = derived_id(due.date().replace(day=1), "fee", member.id)
    ```
    """
    moment = start if isinstance(start, datetime) else datetime.combine(start, time(), UTC)
    if moment.utcoffset() is None:
        raise ValueError(f"the start {start} has no time zone: pass a date, or a datetime with tzinfo")
    if not EPOCH <= moment <= datetime.now(UTC) + MAX_AHEAD:
        raise ValueError(f"the start {start} is in the future or before 1970: pass that of a period that has begun")
    for part in parts:
        if not isinstance(part, str | int | UUID):  # the `str()` of another type might differ between processes
            raise TypeError(f"an id cannot be derived from a {type(part).__name__}: pass a str, an int or a UUID")
    return hashed_uuid7(moment, *map(str, parts))


def hashed_uuid7(moment: datetime, *parts: str) -> UUID:
    """Return a UUIDv7 of this time and 74 bits of the parts' SHA-256. Never change this: stored ids depend on it."""
    return hashed_at((moment - EPOCH) // timedelta(milliseconds=1), *parts)


def hashed_at(milliseconds: int, *parts: str) -> UUID:
    """Like `hashed_uuid7`, for a Unix time in milliseconds."""
    digest = hashlib.sha256("\0".join(parts).encode(errors="surrogatepass")).digest()
    high, low = divmod(int.from_bytes(digest) % 2**74, 2**62)
    return UUID(int=milliseconds << 80 | 7 << 76 | high << 64 | 0b10 << 62 | low)
