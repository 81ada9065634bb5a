"""The offsets at which services may have their ports, counted from the stack's base port.

This module reads no service.toml, so it can be imported even while two services declare the same offset.
"""

from collections.abc import Collection

from quicksand.base.errors import StackError

PORT_OFFSETS: tuple[int, ...] = (20, 30, 40, *range(60, 350, 10))  # each offset begins a range of ten ports


def first_free(taken: Collection[int]) -> int:
    """Return the lowest offset that is not taken. Raises `StackError` if there is none."""
    for offset in PORT_OFFSETS:
        if offset not in taken:
            return offset
    raise StackError(f"a stack has ports for {len(PORT_OFFSETS)} services, and all are taken: remove one first")
