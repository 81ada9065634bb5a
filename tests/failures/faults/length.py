"""How long the fault suite's tests are: short, unless FAULTS_LENGTH=full."""

import os

FULL = os.environ.get("FAULTS_LENGTH") == "full"


def length[T](full: T, short: T) -> T:
    """The one or the other. Both prove the same; the full length gives what is rare more time to happen."""
    return full if FULL else short
