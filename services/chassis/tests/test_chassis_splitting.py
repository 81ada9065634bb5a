"""A batch is split into its events without parsing them."""

import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from chassis.messaging.consuming.splitting import elements

TEXT = st.text('[]{},"\\ é\n')
JSON = st.recursive(
    st.none() | st.integers() | TEXT, lambda inner: st.lists(inner) | st.dictionaries(TEXT, inner), max_leaves=5
)


@settings(derandomize=True, deadline=None)
@given(st.lists(JSON, min_size=2, max_size=4), st.sampled_from([None, 1]))
def test_the_elements_are_those_that_a_parser_finds(values, indent):
    text = json.dumps(values, indent=indent, ensure_ascii=False).encode()
    assert [json.loads(each) for each in elements(text)] == values


@pytest.mark.parametrize("text", [b"", b"[]", b"[x]", b"{1,2}", b"[1,2", b'[1,"2]', b"[1,{2]", b"[1,2],[3]"])
def test_what_cannot_be_split_stays_whole(text):
    assert elements(text) == [text]
