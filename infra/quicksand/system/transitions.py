"""Records which entries of the services' state-transition tables a simulated run uses."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from typing import NamedTuple

from chassis.data import StateMachine, Verdict
from quicksand.base.services import SERVICES

Key = tuple[str | None, type]
SERVICE_OF = {folder.name: name for name, one in SERVICES.items() for folder in one.code}  # by package


class Transition(NamedTuple):
    service: str
    model: str
    state: str | None
    event: str
    result: str | Verdict


def _transition(model: type[StateMachine], key: Key, result: str | Verdict) -> Transition:
    return Transition(SERVICE_OF[model.__module__.partition(".")[0]], model.__name__, key[0], key[1].__name__, result)


class _Recording(dict[Key, str | Verdict]):
    def __init__(self, model: type[StateMachine], report: Callable[[Transition], None]) -> None:
        super().__init__(model.transitions)
        self._model, self._report = model, report

    def __getitem__(self, key: Key) -> str | Verdict:
        result = super().__getitem__(key)
        self._report(_transition(self._model, key, result))
        return result


def declared() -> list[Transition]:
    """Return the entries of all transition tables, except the entries that are declared impossible (`PARK`)."""
    entries = (_transition(model, key, result) for model in _models() for key, result in model.transitions.items())
    return [entry for entry in entries if entry.result is not Verdict.PARK]


@contextmanager
def recorded(report: Callable[[Transition], None]) -> Iterator[None]:
    """Within the block, pass each lookup in a transition table to `report`."""
    with ExitStack() as stack:
        for model in _models():
            stack.callback(setattr, model, "transitions", model.transitions)
            model.transitions = _Recording(model, report)
        yield


def _models(base: type[StateMachine] = StateMachine) -> Iterator[type[StateMachine]]:
    for model in base.__subclasses__():
        if "transitions" in vars(model) and model.__module__.partition(".")[0] in SERVICE_OF:
            yield model
        yield from _models(model)
