"""The places of services in a stack's port block. It imports no manifest, so it works while two of them collide."""

from collections.abc import Collection

from quicksand.base.errors import StackError

PORT_OFFSETS: tuple[int, ...] = (20, 30, 40, *range(60, 350, 10))  # of ten free ports each: quicksand.base.ports


def first_free(taken: Collection[int]) -> int:
    """Raises `StackError` if there is none."""
    for offset in PORT_OFFSETS:
        if offset not in taken:
            return offset
    raise StackError(f"a stack has ports for {len(PORT_OFFSETS)} services, and all are taken: remove one first")
