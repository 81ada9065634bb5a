"""The arguments of `new-service --from`, checked before anything is written."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Self

from quicksand.base import toml_file
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import StackError
from quicksand.base.services import DECLARED, SERVICES
from quicksand.base.services.names import RESERVED_DATABASES, is_edge_path
from quicksand.base.simulators import DECLARATION, PORT_OFFSETS, PORTS, SIMULATORS
from quicksand.cli.commands import COMMANDS
from quicksand.dev.scaffold import answers, sources
from quicksand.dev.scaffold.engines import copies
from quicksand.dev.scaffold.engines.events import Consumed, consumed
from quicksand.dev.scaffold.engines.recipe import Recipe
from quicksand.dev.scaffold.plurals import forms
from quicksand.topology.contracts import load, publishers


@dataclass(frozen=True)
class Plan:
    """How to write the service `name`, which uses the engine that `recipe` describes."""

    recipe: Recipe
    name: str
    events: list[Consumed]  # empty if a copy is replaced, and its mapping stays
    port_offset: int = 0
    # Maps the port offsets of the engine's simulators to free ones in the project.
    simulator_offsets: Mapping[int, int] = field(default_factory=dict)

    @classmethod
    def parse(cls, name: str, source: str, listens_to: str | None) -> Self:
        """Validate the arguments. Raises `StackError` for an unknown template or event, or a name conflict."""
        recipe = _recipe(source)
        if copies.is_copy(CHECKOUT / "services" / name, recipe):
            raise StackError(f"services/{name} is a copy of {source}: add --replace-copy to move it to the engine")
        answers.check_service_name(name)
        for conflict in _conflicts(recipe, name):
            raise StackError(conflict)
        if not listens_to:
            raise StackError(f"{source} reacts to an event: name it, as in --listens-to invoice.issued")
        return cls(recipe, name, _events(recipe, listens_to), answers.free_port_offset(), _simulator_offsets(recipe))

    @classmethod
    def of_copy(cls, name: str, source: str, listens_to: str | None) -> Self:
        """Validate the arguments of `--replace-copy`. With `listens_to`, the contract and the mapping are new."""
        recipe, folder = _recipe(source), CHECKOUT / "services" / name
        if name not in SERVICES or not copies.is_copy(folder, recipe):
            raise StackError(f"services/{name} is no copy of {source}: quicksand upgrade names the project's copies")
        if not listens_to and not copies.has_mapping(folder):
            raise StackError(f"{name} has a mapping of 1.3.0: name the events that it consumes, with --listens-to")
        return cls(recipe, name, _events(recipe, listens_to) if listens_to else [])

    @property
    def noun(self) -> str:
        """The word for a subject: `invoice` if the first event is `invoice.issued.v1`."""
        noun = forms(self.events[0].type.partition(".")[0])[0] if self.events else ""
        return noun if re.fullmatch(self.recipe.nouns, noun) else "subject"

    @property
    def advice(self) -> str:
        """A message that says what each event does, and what the user still has to map."""
        meanings, lines, file = [], [], f"services/{self.name}/{self.name}/mapping.py"
        for number, event in enumerate(self.events):
            if meaning := event.meaning if number else self.recipe.first_event:
                meanings.append(f"{event.type} {meaning}")
            else:
                lines.append(f"{event.type} has no request yet: replace its TODO line in {file}")
            needs = self.recipe.needs.items() if meaning == self.recipe.first_event else ()
            if missing := [f"{key} ({type(sample).__name__})" for key, sample in needs if key not in event.mapped]:
                lines.append(f"{event.type} lacks {', '.join(missing)}: fill in the TODO lines of {file}")
        return "\n".join(meanings + (lines or [f"no field is missing: review {file}"]))


def _recipe(source: str) -> Recipe:
    recipe = Recipe.load(source)
    if KIT == CHECKOUT:  # in Quicksand's own repository
        raise StackError(f"this repository has {source} itself: use --from in a project of quicksand init")
    return recipe


def _events(recipe: Recipe, listens_to: str) -> list[Consumed]:
    classes, published = publishers(load()), answers.published_events(listens_to)
    return [consumed(each, classes[each["vhost"], each["type"]], recipe) for each in published]


def _conflicts(recipe: Recipe, name: str) -> Iterator[str]:
    """Yield a message for each name that the service needs and the project already uses."""
    if name in RESERVED_DATABASES or is_edge_path(f"/{name}"):
        yield f"the stack has a database or a path called {name} already: choose another name"
    for other in DECLARED.values():
        if name in (other.vhost, other.database) or f"/{name}" in other.paths:
            yield f"the service {other.name} has a vhost, a database or a path called {name}: choose another name"
    for simulator in sources.simulators_of(recipe.folder):
        folder = CHECKOUT / "services" / simulator.name
        if name in (simulator.name, "simulator"):
            yield f"the engine's simulator needs the name {name}: choose another one"
        # The simulator's folder must be empty, or hold only the two files that a removed service has left.
        if sources.files(folder).keys() not in (set(), {DECLARATION, "compose.yml"}):
            yield f"services/{simulator.name} is yours, and the engine's simulator needs that name: rename it"
        for user in (one.name for one in SERVICES.values() if simulator.name in one.depends_on):
            yield f"a project has one service for {recipe.name}, and {user} uses its simulator: add the event to {user}"
    for group in toml_file.load(recipe.folder / recipe.engine / "commands.toml").values():
        for command in group.keys() & COMMANDS.keys():
            yield f"the engine brings the command {command}, which the project has already: rename yours"


def _simulator_offsets(recipe: Recipe) -> dict[int, int]:
    simulators = sources.simulators_of(recipe.folder)
    replaced = {port for one in simulators if one.name in SIMULATORS for port in SIMULATORS[one.name].ports.values()}
    used = {port.offset for port in {*PORTS} - replaced}
    wanted = [port.offset for one in simulators for port in one.ports.values()]
    free = (offset for offset in reversed(PORT_OFFSETS) if offset not in {*used, *wanted})
    return {offset: next(free, offset) if offset in used else offset for offset in wanted}
