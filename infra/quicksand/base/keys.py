"""Creates and rotates the key that signs bearer tokens (a JWK), and the public keys that services verify them with."""

import json
import secrets
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

lazy from cryptography.hazmat.primitives.asymmetric import ec
lazy from jwt.algorithms import ECAlgorithm

from quicksand.base.files import write_atomically

Jwk = dict[str, Any]

RELOAD_SECONDS = 2.0  # how long the services may take to reload a changed key file


def new_key() -> Jwk:
    """Generate a private ES256 key."""
    key: Jwk = ECAlgorithm.to_jwk(ec.generate_private_key(ec.SECP256R1()), as_dict=True)
    return {**key, "kid": secrets.token_hex(4), "alg": "ES256", "use": "sig"}


def jwks(*keys: Jwk) -> Jwk:
    """Return the JWK Set with the public parts of these keys."""
    return {"keys": [{name: value for name, value in key.items() if name != "d"} for key in keys]}


def replace(private: Path, public: Iterable[Path], tell_services: Callable[[], None] = lambda: None) -> None:
    """Rotate the signing key. Tokens of the previous key stay valid until the next rotation.

    `public` lists the JWKS file that services read, and all its copies. `tell_services` is called after these files are
    written, for runtimes whose services would not notice the change. An interruption is harmless: the signing key is
    always among the public keys.
    """
    old, new = json.loads(private.read_bytes()), new_key()
    for file in public:
        write(file, jwks(new, old))
    tell_services()
    time.sleep(RELOAD_SECONDS)  # services must know the new key before it signs a token
    write(private, new)


def expire_previous(public: Path, seconds: float) -> None:
    """Let every key but the newest expire after this time.

    Call this only after `replace` has returned. Before that, an interruption would leave a signing key that expires.
    """
    newest, *previous = json.loads(public.read_bytes())["keys"]
    write(public, jwks(newest, *(key | {"exp": int(time.time() + seconds)} for key in previous)))


def write(file: Path, content: Jwk) -> None:
    """Write a key file atomically. A new file is readable by its owner only."""
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    write_atomically(file, json.dumps(content, indent=2) + "\n", mode=0o600)
