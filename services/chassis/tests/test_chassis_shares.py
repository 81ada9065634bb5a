"""Fair shares: even, the same for everybody who computes them, and stable."""

import random
from collections import Counter

import pytest

from chassis.messaging.partitions.sharing import fair_shares


def moved(before: dict[int, str], after: dict[int, str]) -> int:
    """How many partitions have another member."""
    return sum(before[partition] != after[partition] for partition in before)


def counts(shares: dict[int, str], members: list[str]) -> list[int]:
    """How many partitions each member has."""
    found = Counter(shares.values())
    return [found[member] for member in members]


@pytest.mark.parametrize("seed", range(50))
def test_shares_are_even_and_a_join_or_a_loss_moves_only_what_it_must(seed: int) -> None:
    choose = random.Random(seed)  # noqa: S311  a choice that can be repeated
    partitions, members = choose.randint(1, 64), ["a"]
    shares = fair_shares(partitions, members, {})
    for name in "bcdefgh":
        joined = fair_shares(partitions, [*members, name], shares)
        assert moved(shares, joined) == partitions // (len(members) + 1)
        members.append(name)
        assert max(counts(joined, members)) - min(counts(joined, members)) <= 1
        assert fair_shares(partitions, choose.sample(members, len(members)), joined) == joined, (
            "nothing moves by itself"
        )
        shares = joined
    lost = members.pop(choose.randrange(len(members)))
    left = fair_shares(partitions, members, shares)
    assert all(left[partition] == member for partition, member in shares.items() if member != lost)
    assert max(counts(left, members)) - min(counts(left, members)) <= 1


def test_without_members_there_are_no_shares() -> None:
    assert fair_shares(4, [], {0: "gone"}) == {}
