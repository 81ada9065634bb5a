"""The chassis stays in layers, small at its surface, and free of any service's domain."""

from quicksand.structure import DOMAIN, OTHER_SENSES, Structure


def test_the_chassis_keeps_to_its_structure() -> None:
    assert list(Structure.read().broken()) == []


def test_words_of_the_domain_are_told_from_the_same_words_in_another_sense() -> None:
    assert DOMAIN.search("the order's events")
    for name in ("order_id", "OrderPlaced", "MAX_ORDERS", "_customers"):
        assert DOMAIN.search(name), name
    assert not DOMAIN.search(OTHER_SENSES.sub("", "ORDER BY seq, in order of arrival"))
    assert not DOMAIN.search("recorder, disorder, OrderedDict, BORDER")
