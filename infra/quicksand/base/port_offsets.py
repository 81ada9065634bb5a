"""The services' offsets in a stack's port block. No manifest is imported, so this works while two offsets collide."""

from collections.abc import Collection

from quicksand.base.errors import StackError

PORT_OFFSETS: tuple[int, ...] = (20, 30, 40, *range(60, 350, 10))  # each has ten ports: quicksand.base.ports


def first_free(taken: Collection[int]) -> int:
    """Return the lowest offset that is not taken. Raises `StackError` if there is none."""
    for offset in PORT_OFFSETS:
        if offset not in taken:
            return offset
    raise StackError(f"a stack has ports for {len(PORT_OFFSETS)} services, and all are taken: remove one first")
