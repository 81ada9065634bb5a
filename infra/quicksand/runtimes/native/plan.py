"""The options of an `up`: ports, number of instances and settings. They are saved in stack.json."""

import json
from dataclasses import asdict, dataclass, field, fields
from pathlib import Path

from quicksand.base import login
from quicksand.base.checkout import CHECKOUT
from quicksand.base.files import write_atomically
from quicksand.base.ports import DEFAULT_BASE, MAX_REPLICAS, Ports, instance
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.runtimes.native.layout import Layout
from quicksand.stack import Settings, StackError

CONFIGURABLE = (*SERVICES, *SIMULATORS, "edge")


@dataclass(frozen=True)
class Plan:
    """The desired state of a stack. `settings` maps a service to QS_ variables that all its instances get.

    Without `patroni`, Postgres is a primary and a replica with fixed roles, which starts faster.
    """

    base_port: int = DEFAULT_BASE
    replicas: int | None = None  # instances of every service; overrides each service.toml
    settings: Settings = field(default_factory=dict)
    checkout: str = str(CHECKOUT)
    patroni: bool = True
    backup_conf: str = ""  # the path of a file with additional pgBackRest settings

    def __post_init__(self) -> None:
        if self.replicas is not None and not 1 <= self.replicas <= MAX_REPLICAS:
            raise StackError(f"{self.replicas} replicas is out of range: choose 1 to {MAX_REPLICAS}")
        for service, variables in self.settings.items():
            if service not in CONFIGURABLE:
                raise StackError(f"nothing called '{service}' takes settings: choose one of {', '.join(CONFIGURABLE)}")
            for name, value in variables.items():
                _check(service, name, value)

    @property
    def ports(self) -> Ports:
        return Ports(self.base_port)

    def instances(self, service: str) -> list[str]:
        """The names of the service's instances: slot, slot-2, ..."""
        count = self.replicas or SERVICES[service].replicas
        if not 1 <= count <= MAX_REPLICAS:
            raise StackError(
                f"services/{service}/service.toml has replicas = {count}, and the native runtime runs 1 to"
                f" {MAX_REPLICAS}: change it, or choose with: quicksand up --replicas 2"
            )
        return [instance(service, number) for number in range(1, count + 1)]

    def stand_in(self, service: str) -> str | None:
        """Name the substitute that serves while a service's only instance is replaced. `None` if it has several."""
        return instance(service, 2) if len(self.instances(service)) == 1 else None

    def check_conflict(self, stack: str, running: Plan | None) -> None:
        """Raise `StackError` if the stack already runs from another checkout, or on other ports."""
        if running is None:
            return
        if running.checkout != self.checkout:
            raise StackError(
                f"a stack '{stack}' runs from another checkout, {running.checkout}: "
                f"take it down there, or choose another name and ports, as in:"
                " quicksand up --stack mine --base-port 9080"
            )
        if running.base_port != self.base_port:
            raise StackError(
                f"'{stack}' runs on ports {running.base_port} and up, not {self.base_port}: take it down first"
            )

    def write(self, layout: Layout, *, complete: bool) -> None:
        """Save the plan for later commands. `complete` means that all steps of `up` have succeeded."""
        file, text = _file(layout), json.dumps({"plan": asdict(self), "complete": complete}, indent=2) + "\n"
        is_secret = any(name.endswith(("_DSN", "_HEADERS")) for each in self.settings.values() for name in each)
        if is_secret and file.exists():
            file.chmod(0o600)
        write_atomically(file, text, mode=0o600 if is_secret else None)


def read(layout: Layout) -> Plan | None:
    """Return the plan of the last `up`, or `None` if there was none."""
    return _read(layout)[0]


def is_complete(layout: Layout) -> bool:
    """Whether the last `up` has succeeded."""
    return _read(layout)[1]


def _check(service: str, name: str, value: str) -> None:
    # Besides QS_, allow the prefixes of coverage.py, OpenTelemetry and Sentry.
    if not name.startswith(("QS_", "COVERAGE_", "OTEL_", "SENTRY_")) and name not in ("ENVIRONMENT", *login.EDGE):
        raise StackError(f"{service}.{name} is no setting: their names begin with QS_")
    if service == "edge" and name not in login.EDGE:
        raise StackError(f"edge.{name} is no setting: the edge's are {', '.join(login.EDGE)}")
    if service != "edge" and name in login.EDGE and name not in login.TOKENS:
        raise StackError(f"{service}.{name} is no setting: {name} is the edge's")
    if name == login.CORS:
        login.check_origins(value)
    if any(character in value for character in '"\\\n'):
        raise StackError(
            f"{service}.{name} holds a quote, a backslash or a line break: supervisord cannot pass those on"
        )


def _read(layout: Layout) -> tuple[Plan | None, bool]:
    known = {field.name for field in fields(Plan)}  # ignore unknown fields, which another version may have written
    try:
        document = json.loads(_file(layout).read_text())
        stored = {name: value for name, value in document["plan"].items() if name in known}
        # Drop the settings of services that have been removed since the plan was saved.
        settings = {name: each for name, each in stored.pop("settings", {}).items() if name in CONFIGURABLE}
        return Plan(**stored, settings=settings), document["complete"]
    except FileNotFoundError:
        return None, False
    except ValueError, KeyError, TypeError, AttributeError:
        raise StackError(f"{_file(layout)} is damaged: delete it and start the stack again") from None


def _file(layout: Layout) -> Path:
    return layout.root / "stack.json"
