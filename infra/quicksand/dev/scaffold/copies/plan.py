"""The arguments of `new-service --from`, checked before anything is written."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Self

from quicksand.base import toml_file
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import StackError
from quicksand.base.services import DECLARED, SERVICES
from quicksand.base.services.names import RESERVED_DATABASES, is_edge_path
from quicksand.base.simulators import DECLARATION, PORT_OFFSETS, PORTS, SIMULATORS
from quicksand.cli.commands import COMMANDS
from quicksand.dev.scaffold import answers, sources
from quicksand.dev.scaffold.copies.events import Consumed, consumed
from quicksand.dev.scaffold.copies.recipe import Recipe
from quicksand.topology.contracts import load, publishers


@dataclass(frozen=True)
class Plan:
    """How to copy one of Quicksand's services, which `recipe` describes, into the project as the service `name`."""

    recipe: Recipe
    name: str
    events: list[Consumed]
    port_offset: int
    # Maps the port offsets of the service's simulators to free ones in the project.
    simulator_offsets: Mapping[int, int]

    @classmethod
    def parse(cls, name: str, source: str, listens_to: str | None) -> Self:
        """Validate the arguments. Raises `StackError` for an unknown template or event, or a name conflict."""
        recipe = Recipe.load(source)
        if KIT == CHECKOUT:  # in Quicksand's own repository
            raise StackError(f"this repository has {source} itself: use --from in a project of quicksand init")
        answers.check_service_name(name)
        for conflict in _conflicts(recipe, name):
            raise StackError(conflict)
        if not listens_to:
            raise StackError(f"a copy of {source} reacts to an event: name it, as in --listens-to invoice.issued")
        classes, published = publishers(load()), answers.published_events(listens_to)
        events = [consumed(each, classes[each["vhost"], each["type"]], recipe) for each in published]
        return cls(recipe, name, events, answers.free_port_offset(), _simulator_offsets(recipe))

    @property
    def advice(self) -> str:
        """A message that says what each event does, and which fields the user still has to map."""
        lines, file = [], f"services/{self.name}/{self.name}/mapping.py"
        first, others = self.recipe.first_event, self.recipe.other_events
        meanings = [f"{event.type} {others if number else first}" for number, event in enumerate(self.events)]
        # If later events play another role than the first, only the first needs the fields.
        for event in self.events if first == others else self.events[:1]:
            needs = self.recipe.needs.items()
            if missing := [f"{key} ({type(sample).__name__})" for key, sample in needs if key not in event.mapped]:
                lines.append(f"{event.type} lacks {', '.join(missing)}: fill in the TODO lines of {file}")
        return "\n".join(meanings + (lines or [f"no field is missing: review {file}"]))


def _conflicts(recipe: Recipe, name: str) -> Iterator[str]:
    """Yield a message for each name that the copy needs and the project already uses."""
    if name in RESERVED_DATABASES or is_edge_path(f"/{name}"):
        yield f"the stack has a database or a path called {name} already: choose another name"
    for other in DECLARED.values():
        if name in (other.vhost, other.database) or f"/{name}" in other.paths:
            yield f"the service {other.name} has a vhost, a database or a path called {name}: choose another name"
    for simulator in sources.simulators_of(recipe.folder):
        folder = CHECKOUT / "services" / simulator.name
        if name in (simulator.name, "simulator"):
            yield f"the copy's simulator needs the name {name}: choose another one"
        # The simulator's folder must be empty, or hold only the two files that an earlier copy has left.
        if sources.files(folder).keys() not in (set(), {DECLARATION, "compose.yml"}):
            yield f"services/{simulator.name} is yours, and the copy's simulator needs that name: rename it"
        for user in (one.name for one in SERVICES.values() if simulator.name in one.depends_on):
            yield f"a project has one copy of {recipe.name}, and {user} uses its simulator: add the event to {user}"
    for group in toml_file.load(recipe.folder / sources.TEMPLATE / "commands.toml.jinja").values():
        for command in group.keys() & COMMANDS.keys():
            yield f"the copy brings the command {command}, which the project has already: rename yours"


def _simulator_offsets(recipe: Recipe) -> dict[int, int]:
    simulators = sources.simulators_of(recipe.folder)
    replaced = {port for one in simulators if one.name in SIMULATORS for port in SIMULATORS[one.name].ports.values()}
    used = {port.offset for port in {*PORTS} - replaced}
    wanted = [port.offset for one in simulators for port in one.ports.values()]
    free = (offset for offset in reversed(PORT_OFFSETS) if offset not in {*used, *wanted})
    return {offset: next(free, offset) if offset in used else offset for offset in wanted}
