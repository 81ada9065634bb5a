"""Validates the arguments of `new-service`, and turns them into the answers for the service's Copier template."""

import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from importlib.util import find_spec
from keyword import iskeyword
from typing import TypedDict

from chassis.messaging.payloads import written_keys
from quicksand.base import engines
from quicksand.base.checkout import CHECKOUT, INFRA, KIT
from quicksand.base.compose_files import merged, parsed
from quicksand.base.errors import StackError
from quicksand.base.port_offsets import first_free
from quicksand.base.ports import OFFSETS
from quicksand.base.services import DECLARED, ROOM, SERVICES
from quicksand.base.services.names import RESERVED_DATABASES, conflict, is_edge_path
from quicksand.dev.scaffold.plurals import forms
from quicksand.dev.scaffold.trial import is_only_caches
from quicksand.topology.contracts import load

NAME = re.compile(r"[a-z][a-z0-9]{1,19}")
TYPE = re.compile(r"(?P<thing>[a-z][a-z0-9]{1,19})\.(?P<done>[a-z][a-z_]{0,19}[a-z])(?P<version>\.v[1-9]\d*)?")
PROXY = re.compile(r"^(?:backend|frontend|listen) (\S+)", re.MULTILINE)
# Names that the template's own code uses for classes or variables.
RESERVED_NAMES = {
    *("adapter", "attempt", "consumer", "contract", "database", "effect", "event", "model", "performer", "service"),
    *("session", "settings", "status", "table", "verdict", "outcome", "operation", "revision"),
}
# A model with one of these names would shadow a class that the template imports.
CLASSES = {"field", "query", "response", "transaction"}
# The chassis' own tables.
TABLES = {"effects", "heartbeat", "idempotency", "inbox", "outbox", "parked", "partitions", "quarantine", "suspects"}
TABLES |= {"members", "timers"}
# The chassis' settings groups. An effect (a call to an external system) of such a name would collide with them, through
# its setting QS_<effect>_URL.
GROUPS = {"broker", "rate", "redis", "shedding", "token"}
NAMES_ADVICE = "say what one and several of its rows are called, as in --names grant,grants"


class PublishedEvent(TypedDict):
    """An event that the service consumes. `fields` are those that its publisher sends."""

    type: str
    publisher: str
    vhost: str
    fields: list[str]


@dataclass(frozen=True)
class Answers:
    """The answers to infra/templates/service/copier.yml. `thing` and `things` name a row, in singular and plural.

    `emits` is empty for a service that only consumes.
    """

    name: str
    listens_to: list[PublishedEvent]
    emits: str
    effect: str
    thing: str
    things: str
    port_offset: int
    routes: bool

    @classmethod
    def parse(
        cls,
        name: str,
        listens_to: str | None,
        emits: str | None,
        effect: str | None,
        names: str | None = None,
        *,
        routes: bool = True,
    ) -> Answers:
        """Validate the arguments. Raises `StackError` for an invalid or taken name, or an event without a publisher."""
        check_service_name(name)
        consumed, emitted = published_events(listens_to) if listens_to else [], new_event(emits or f"{name}.done")
        thing, things = _names(names, emitted)
        taken = {name, thing, emitted.partition(".")[0]}
        if not (routes or consumed):
            raise StackError("a service without routes needs an event to consume: add --listens-to")
        if consumed and not emits:
            emitted, routes = "", False
        return cls(name, consumed, emitted, _effect(effect, taken), thing, things, free_port_offset(), routes)


def check_service_name(name: str) -> None:
    if not NAME.fullmatch(name) or iskeyword(name):
        raise StackError(f"'{name}' cannot be a service's name: write small letters and digits, as in shipping")
    if (folder := CHECKOUT / "services" / name).exists() and not is_only_caches(folder):
        raise StackError(f"services/{name} is there already: choose another name, or remove it first")
    if name in _components():
        raise StackError(f"a component of the stack is called {name} already: choose another name")
    if reason := conflict(name):
        raise StackError(f"{reason}: choose another name")
    if name in RESERVED_NAMES or _is_module(name):
        raise StackError(f"'{name}' is a Python module, or a word that a service's code needs: choose another name")


def _is_module(name: str) -> bool:
    """Whether Python can import this name. A folder of tests that is no package does not count."""
    found = find_spec(name)
    if found and KIT != CHECKOUT and any((each.parent / name).is_dir() for each in engines.pinned().values()):
        return False  # it lies beside an engine, and a project's service comes before it on the path
    folders = found.submodule_search_locations if found and not found.origin else None
    return bool(found) and not (folders and all(f.startswith(f"{CHECKOUT / 'tests'}") for f in folders))


def _components() -> set[str]:
    """Return the component names that Compose, Swarm, the native runtime and the edge already use."""
    on_swarm = INFRA / "swarm" / "stack.yml"  # only Quicksand's own repository has this file
    swarm = parsed(on_swarm.read_text())["services"] if on_swarm.exists() else {}
    edge = (name for file in (INFRA / "edge").glob("*.cfg") for name in PROXY.findall(file.read_text()))
    # "servers" is taken because servers.env lies beside each SERVICE.env. The control room's name is free, because the
    # control room takes another name if a service needs that one.
    return {*merged()["services"], *swarm, *OFFSETS, *edge, "servers"} - {ROOM}


def new_event(text: str) -> str:
    """Return a new event's type with its version. Raises `StackError` for a malformed or existing type."""
    found = TYPE.fullmatch(text)
    if found is None or found["done"] == "waiting":
        raise StackError(f"'{text}' is no type of event: say what happened to what, as in shipment.dispatched")
    emitted = text if found["version"] else f"{text}.v1"
    if (published := _published().get(emitted)) is not None:
        raise StackError(f"{published['publisher']} publishes {emitted} already: a type of event has one publisher")
    return emitted


def _names(given: str | None, emitted: str) -> tuple[str, str]:
    """Return a row's singular and plural name. The plural also names the table, database, vhost and path."""
    words = listed(given or emitted.partition(".")[0])
    if len(words) not in (1, 2) or not all(map(NAME.fullmatch, words)):
        raise StackError(f"'{given}' cannot be the names: {NAMES_ADVICE}")
    thing, things = forms(words[0]) if len(words) == 1 else words
    if thing in RESERVED_NAMES | CLASSES or things in TABLES or iskeyword(thing) or iskeyword(things):
        raise StackError(f"'{words[0]}' means something else in a service's code: {NAMES_ADVICE}")
    if things in RESERVED_DATABASES or is_edge_path(f"/{things}"):
        raise StackError(f"the stack has a database or a path called {things} already: {NAMES_ADVICE}")
    for other in DECLARED.values():
        if things in (other.vhost, other.database) or f"/{things}" in other.paths:
            raise StackError(f"the service {other.name} has {things} already: {NAMES_ADVICE}")
    return thing, things


def _effect(effect: str | None, taken: set[str]) -> str:
    if not effect:
        return ""
    if not NAME.fullmatch(effect) or iskeyword(effect) or effect in RESERVED_NAMES | GROUPS | taken:
        raise StackError(f"'{effect}' cannot be an effect's name: say whom the service calls, as in carrier")
    return effect


def published_events(text: str) -> list[PublishedEvent]:
    consumed = [_newest(each) for each in listed(text) or [text]]
    for unversioned, times in Counter(each["type"].rpartition(".")[0] for each in consumed).items():
        if times > 1:
            raise StackError(f"{unversioned} is named {times} times: name each event once")
    return consumed


def listed(text: str) -> list[str]:
    """Split a list that is separated by commas or spaces."""
    return text.replace(",", " ").split()


def _newest(text: str) -> PublishedEvent:
    """Look up a published event. Without a version suffix, return its newest version."""
    known = _published()
    versions = [type_ for type_ in known if text in {type_, type_.rpartition(".")[0]}]
    if not versions:
        advice = f"choose one of {', '.join(sorted(known))}" if known else "add its publisher first"
        raise StackError(f"no service publishes '{text}': {advice}")
    return known[max(versions, key=lambda type_: int(type_.rpartition(".v")[2]))]


def _published() -> Mapping[str, PublishedEvent]:
    return {
        event.type: PublishedEvent(
            type=event.type,
            publisher=contract.service,
            vhost=contract.vhost,
            fields=written_keys(event),
        )
        for contract in load()
        for event in contract.publishes
    }


def free_port_offset() -> int:
    return first_free({service.port_offset for service in SERVICES.values()})
