"""The symmetric signatures (`v1`, HMAC-SHA256) of the Standard Webhooks specification."""

import base64
import hmac
import re
import time
from collections.abc import Mapping

from chassis.webhooks.senders import Sender, SignatureError

ID, TIMESTAMP, SIGNATURE = "webhook-id", "webhook-timestamp", "webhook-signature"
ENCODED = "whsec_"  # the prefix of a secret whose key is in base64
SECONDS = re.compile(r"[0-9]{1,12}")


class StandardSender(Sender):
    """A `Sender` that verifies the HMAC-SHA256 signatures of Standard Webhooks. A subclass adds `name` and `read`."""

    def verify(self, headers: Mapping[str, str], body: bytes, secret: str, tolerance_seconds: float) -> None:
        """Raise `SignatureError` unless the timestamp is within the tolerance, and one of the signatures matches."""
        for name in (ID, TIMESTAMP, SIGNATURE):
            if not headers.get(name):
                raise SignatureError(f"{name}: this header is missing")
        if not SECONDS.fullmatch(headers[TIMESTAMP]):
            raise SignatureError(f"{TIMESTAMP}: must be a Unix time in whole seconds")
        if abs(age := time.time() - int(headers[TIMESTAMP])) > tolerance_seconds:
            when = f"{abs(age):.0f} s in the {'past' if age > 0 else 'future'}"
            raise SignatureError(f"{TIMESTAMP}: is {when}, and the tolerance is {tolerance_seconds:g} s")
        try:
            expected = _signature(secret, headers[ID], headers[TIMESTAMP], body).encode()
        except ValueError as error:
            raise SignatureError(str(error)) from None
        if not any(hmac.compare_digest(expected, each.encode()) for each in headers[SIGNATURE].split()):
            raise SignatureError(f"{SIGNATURE}: no signature matches; check the signing secret")


def sign(secret: str, id_: str, timestamp: float, body: bytes) -> dict[str, str]:
    """Return the Standard Webhooks headers for `body`, for tests and simulators. `timestamp` is in Unix seconds.

    A secret is `whsec_` followed by a base64 key, or else the key itself. Raises `ValueError` for an empty or bad key.
    """
    seconds = str(int(timestamp))
    return {ID: id_, TIMESTAMP: seconds, SIGNATURE: _signature(secret, id_, seconds, body)}


def _signature(secret: str, id_: str, seconds: str, body: bytes) -> str:
    digest = hmac.digest(_key(secret), f"{id_}.{seconds}.".encode() + body, "sha256")
    return f"v1,{base64.b64encode(digest).decode()}"


def _key(secret: str) -> bytes:
    text = secret.removeprefix(ENCODED)
    try:
        key = text.encode() if text == secret else base64.b64decode(text + "=" * (-len(text) % 4), validate=True)
    except ValueError:
        key = b""
    if not key:
        raise ValueError(f"the signing secret is empty, or not base64 after {ENCODED}: copy it from the sender again")
    return key
