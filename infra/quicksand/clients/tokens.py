"""Bearer tokens for people, load generators and tests, signed with the key of a running stack."""

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Self

from quicksand.base.tokens import ADMIN, Signer
lazy from quicksand import runtimes

__all__ = ["ADMIN", "Tokens"]


class Tokens(Signer):
    @classmethod
    def load(cls, stack: str | None = None, given: Mapping[str, str] = os.environ) -> Self:
        """Load the signing key of `stack`.

        Without `stack`, use the file TOKEN_SIGNING_KEY, or else the stack in STACK.
        """
        if stack is None and (file := given.get("TOKEN_SIGNING_KEY")):
            return cls(Path(file), production=given.get("ENVIRONMENT") == "production")
        return cls(runtimes.running(stack or given.get("STACK")).signing_key)
