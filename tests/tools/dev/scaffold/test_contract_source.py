"""An exported service's contract says what the project's contracts said."""

import inspect
from dataclasses import replace
from importlib import import_module

import pytest

from quicksand.base.services import SERVICES
from quicksand.dev.scaffold.contract_source import standalone


@pytest.mark.parametrize("service", SERVICES)
def test_it_has_the_same_owners_and_discards_the_same_events(service):
    module, exported = import_module(f"{service}.events"), {"__name__": "exported"}
    exec(standalone(inspect.getsource(module), module.CONTRACT), exported)  # noqa: S102  the service's own code
    inside, outside = module.CONTRACT, replace(exported["CONTRACT"], service="elsewhere")

    assert outside.owners == {vhost: inside.owner(vhost) for vhost in inside.consumes}
    for event in inside.publishes:
        assert outside.may_discard(event.type) == inside.may_discard(event.type)
