"""The private key that bearer tokens are signed with, as a JWK, and the public ones that services check them with."""

import json
import secrets
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from quicksand.base.files import write_atomically

Jwk = dict[str, Any]

SEEN_SECONDS = 2.0  # until every service has looked at a new file


def new_key() -> Jwk:
    """A private key, at random."""
    from cryptography.hazmat.primitives.asymmetric import ec  # noqa: PLC0415  `quicksand status` starts without it
    from jwt.algorithms import ECAlgorithm  # noqa: PLC0415  likewise

    key: Jwk = ECAlgorithm.to_jwk(ec.generate_private_key(ec.SECP256R1()), as_dict=True)
    return {**key, "kid": secrets.token_hex(4), "alg": "ES256", "use": "sig"}


def jwks(*keys: Jwk) -> Jwk:
    """What tokens that these keys have signed are checked with."""
    return {"keys": [{name: value for name, value in key.items() if name != "d"} for key in keys]}


def replace(private: Path, public: Iterable[Path], tell_services: Callable[[], None] = lambda: None) -> None:
    """Sign with a new key from now on. Tokens of the one before stay valid until the next replacement.

    `public` are the files that services look at, and all who hold their content. Where the services would not see that
    these have changed, `tell_services` lets them. Interrupted, it has done no harm: what is signed with is always among
    the public keys.
    """
    old, new = json.loads(private.read_bytes()), new_key()
    for file in public:
        write(file, jwks(new, old))
    tell_services()
    time.sleep(SEEN_SECONDS)  # the first token of a key must not be ahead of the key
    write(private, new)


def write(file: Path, content: Jwk) -> None:
    """Write a key file atomically. A new one is readable by its owner only."""
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    write_atomically(file, json.dumps(content, indent=2) + "\n", mode=0o600)
