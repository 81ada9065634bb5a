"""The contracts (payload schemas) of one version of a project, with the schemas that earlier versions wrote."""

import json
import sys
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, field, replace
from hashlib import sha256
from pathlib import Path
from typing import Any, Self

Raw = Mapping[str, Any]  # a JSON schema
FILE = "docs/contracts.json"  # the snapshot that `quicksand generate` writes
ACCEPT = "ACCEPT_CONTRACTS"  # names the payloads whose breaking changes a migration job accepts
OPTIONAL = ("personal", "intake")  # fields of `Snapshot` that are serialized only if they are not empty


@dataclass(frozen=True)
class Payload:
    """The schemas of an event, an effect or a timer.

    An external service's schema is unknown, and is given as `None`.
    """

    kind: str
    writer: str
    writes: Raw | None
    readers: Mapping[str, Raw | None]  # keyed by service
    earlier: list[Raw] = field(default_factory=list)  # the schemas that earlier versions wrote

    @property
    def versions(self) -> list[Raw]:
        """All schemas that the payload has been written with."""
        return [*self.earlier, *([] if self.writes is None else [self.writes])]


@dataclass(frozen=True)
class Snapshot:
    """A project's contracts. `payloads` is keyed by event type, `SERVICE.effect.KIND` or `SERVICE.timer.KIND`.

    `accepted` lists the compatibility problems that the user has allowed, and `known` the existing problems that only
    cause a warning. `personal` has the names under which each service stores personal data. `intake` has, for each
    event of a sidecar, the schema that the sidecar accepts from its application.
    """

    services: list[str] = field(default_factory=list)
    payloads: Mapping[str, Payload] = field(default_factory=dict)
    accepted: list[str] = field(default_factory=list)
    known: list[str] = field(default_factory=list)
    personal: Mapping[str, list[str]] = field(default_factory=dict)
    intake: Mapping[str, Raw] = field(default_factory=dict)

    @classmethod
    def parse(cls, text: str) -> Self | None:
        """Parse a snapshot. Returns `None` for invalid text, such as an empty file or a merge conflict."""
        try:
            raw = json.loads(text)
            payloads = {name: Payload(**each) for name, each in raw["payloads"].items()}
            optional = {key: dict(raw.get(key, {})) for key in OPTIONAL}
            return cls(raw["services"], payloads, raw["accepted"], raw["known"], **optional)
        except ValueError, LookupError, TypeError, AttributeError:
            return None

    @classmethod
    def of_project(cls, service: str) -> Self | None:
        """Read `FILE` from the checkout or the image that has this imported service. Exits if the file is damaged.

        Returns `None` if the service belongs to no project, as after its export.
        """
        folders = (each for path in getattr(sys.modules.get(service), "__path__", ()) for each in Path(path).parents)
        if (file := next((each / FILE for each in folders if (each / FILE).is_file()), None)) is None:
            return None
        if (snapshot := cls.parse(file.read_text(encoding="utf-8-sig", errors="replace"))) is None:
            raise SystemExit(f"{FILE} is not as quicksand generate wrote it: restore it from git")
        return snapshot if service in snapshot.services else None

    @property
    def subscriptions(self) -> set[tuple[str, str]]:
        """All (consumer, event type) pairs."""
        return {
            (reader, name) for name, each in self.payloads.items() if each.kind == "event" for reader in each.readers
        }

    def own(self, service: str) -> dict[str, list[Raw | None]]:
        """Return the schemas that follow from this service's code, by payload."""
        found = {name: [each.readers[service]] for name, each in self.payloads.items() if service in each.readers}
        for name, each in self.payloads.items():
            if each.writer == service:
                found[name] = [each.readers.get(service), each.writes, self.intake.get(name)]
        return found

    def wiring(self, service: str) -> str:
        """Hash what the service reads here at its start: who publishes to it, and what has subscribers."""
        consumed = {name: each.writer for name, each in self.payloads.items() if service in each.readers}
        published = {name: bool(each.readers) for name, each in self.payloads.items() if each.writer == service}
        return sha256(_json([consumed, published]).encode()).hexdigest()

    def digest(self, service: str) -> str:
        """Return a hash that changes whenever one of the service's own schemas does."""
        return sha256(_json(self.own(service)).encode()).hexdigest()

    def dump(self) -> str:
        """Serialize as JSON, with one schema per line."""
        return _indent({key: value for key, value in asdict(self).items() if value or key not in OPTIONAL}, 0) + "\n"

    def with_history(self, others: Iterable[Snapshot]) -> Self:
        """Return a copy in which each payload's `earlier` also has the schemas that it has in the `others`."""
        payloads = dict(self.payloads)
        for other in others:
            for name in payloads.keys() & other.payloads.keys():
                own = payloads[name]
                versions = {_json(each): each for each in (*own.earlier, *other.payloads[name].versions)}
                versions.pop(_json(own.writes), None)
                payloads[name] = replace(own, earlier=[versions[key] for key in sorted(versions)])
        return replace(self, payloads=payloads)


def _json(value: Any) -> str:
    return json.dumps(value, sort_keys=True)


def _indent(value: Any, depth: int) -> str:
    if not value or isinstance(value, str) or depth > 3:
        return _json(value)
    if isinstance(value, list):
        brackets, lines = "[]", [*map(_json, value)]
    else:
        texts = {key: _json(each) if key == "writes" else _indent(each, depth + 1) for key, each in value.items()}
        brackets, lines = "{}", [f"{_json(key)}: {text}" for key, text in texts.items()]
    indent = "\n" + "  " * depth
    return brackets[0] + ",".join(f"{indent}  {line}" for line in lines) + indent + brackets[1]
