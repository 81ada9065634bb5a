"""What `up` knows about the services' contracts, and the order of replacement that follows from it."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from functools import cached_property

from quicksand.base.services import SERVICES


@dataclass(frozen=True)
class Rollout:
    """`readers` maps each publisher to the services that want its new fields, or are its first or last subscribers.

    `digests` are `Snapshot.digest`s. An old reader lets events with a new field wait, once its migration job has run.
    The order spares them that wait, and keeps the publisher as it is if the reader's new version does not start.
    """

    readers: Mapping[str, Collection[str]] = field(default_factory=dict)
    digests: Mapping[str, str] = field(default_factory=dict)

    @cached_property
    def services(self) -> list[str]:
        """All services, each after the readers of its new fields, as far as cycles allow."""
        ordered: dict[str, None] = {}

        def add(service: str, waiting: tuple[str, ...]) -> None:
            if service not in ordered and service not in waiting:
                for reader in sorted(self.readers.get(service, ())):
                    add(reader, (*waiting, service))
                ordered[service] = None

        for service in SERVICES:
            add(service, ())
        return [*ordered]

    def before(self, service: str) -> set[str]:
        """Return the readers that are replaced before this publisher."""
        return {*self.readers.get(service, ())}.intersection(self.services[: self.services.index(service)])

    @property
    def late(self) -> list[str]:
        """The readers that follow their publisher. They must be told of the new fields first: `--contracts-only`."""
        return sorted({reader for name, all_ in self.readers.items() for reader in {*all_} - self.before(name)})


NO_CHANGES = Rollout()
