"""Generates and rotates the key that signs bearer tokens, and distributes the public keys that verify them.

`quicksand token` and the tests sign with `tokens/signing_key.json`. The services reread `token_keys.json` in their
QS_SECRETS_DIR every second. `tokens/visitor` is the token for the forms in the API documentation.
"""

import json
from collections.abc import Callable
from pathlib import Path

from quicksand.base import keys
from quicksand.base.services import SERVICES
from quicksand.base.tokens import Signer
from quicksand.runtimes.native.layout import Layout, write
from quicksand.stack import StackError

VISITOR_SECONDS = 10 * 365 * 86400  # the lifetime of `tokens/visitor`, unless key rotations invalidate it sooner


def signing_key(layout: Layout) -> Path:
    return layout.secrets / "tokens" / "signing_key.json"


def visitor(layout: Layout) -> Path:
    return layout.secrets / "tokens" / "visitor"


def generate(layout: Layout) -> None:
    """Create a signing key unless there is one, and distribute the public keys."""
    public, *handed_out = _public_keys(layout)
    if not signing_key(layout).exists():
        new = keys.new_key()
        keys.write(public, keys.jwks(new))
        keys.write(signing_key(layout), new)
    for file in handed_out:
        keys.write(file, json.loads(public.read_bytes()))
    if not visitor(layout).exists():
        _sign_visitor(layout)


def rotate(layout: Layout, tell_services: Callable[[], None] = lambda: None) -> None:
    """Switch to a new signing key. Tokens of the previous key stay valid until the next rotation."""
    if not signing_key(layout).exists():
        raise StackError(f"'{layout.root.name}' has no keys yet: start it first (quicksand up)")
    keys.replace(signing_key(layout), _public_keys(layout), tell_services)
    _sign_visitor(layout)  # the edge gets this token at the next `up`; its old token stays valid until then


def _sign_visitor(layout: Layout) -> None:
    write(visitor(layout), Signer(signing_key(layout)).sign({"sub": "visitor"}, VISITOR_SECONDS))


def _public_keys(layout: Layout) -> list[Path]:
    """Return the original file of public keys, followed by each service's copy."""
    places = ["tokens", *(f"for/{service}" for service in SERVICES)]
    return [layout.secrets / place / "token_keys.json" for place in places]
