"""The risks of a production stack. Each must be settled, or accepted by its name: docs/how-to/production.md.

Plain Compose and Helm run none of this code. They get the list from `quicksand generate`, and decide in
infra/compose/check-risks and in the chart's risks.yaml.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from quicksand.base import backup_settings, engines, env_file, heartbeat, login, text
from quicksand.base.checkout import CHECKOUT, located
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS, Simulator
from quicksand.stack import simulated
from quicksand.stack.stack import Settings

ACCEPT = "ACCEPT_RISKS"
# By the variable with a server's addresses, the one that enables TLS.
TLS = {
    "QS_DATABASE_HOSTS": "QS_DATABASE_TLS",
    "QS_BROKER_HOST": "QS_BROKER_TLS",
    "QS_REDIS_HOST": "QS_REDIS_TLS",
    "QS_SMTP_HOST": "QS_SMTP_TLS",
}
THIS_HOST = r"localhost|127\.[0-9.]+|host\.docker\.internal"
OFF = {"", "0", "false", "no", "off"}


@dataclass(frozen=True)
class Risk:
    name: str
    means: str
    repair: str
    variable: str = ""  # the variable that settles the risk


def of_simulator(one: Simulator) -> Risk:
    marker = simulated.variable(one.name)
    files = (file for folder in ("services/*", "infra/compose") for file in CHECKOUT.glob(f"{folder}/*.compose.yml"))
    overlays = {file.relative_to(CHECKOUT).as_posix(): file for file in files}
    overlays |= {path: source for path, (_, source) in engines.overlays().items()}  # they may not be generated yet
    if overlay := next((path for path in sorted(overlays) if marker in text.read(overlays[path])), None):
        repair = f"add {overlay} to COMPOSE_FILE"
    else:
        repair = "name the real system" if one.used_with else f"name the real system, and set {marker}=true"
    means, _, page = (one.warning or "a simulator stands in for a real system").partition("; see ")
    return Risk(f"{one.container}-simulator", means, f"{repair}, see {page}" if page else repair, marker)


# The simulators that a service depends on, and the risks that the manifests declare, each with its service.
SIMULATED = [one for one in SIMULATORS.values() if any(one.container in each.depends_on for each in SERVICES.values())]
OF_SERVICES = {
    Risk(name, risk["means"], f"set {risk['unless']}", risk["unless"].partition("=")[0]): service.name
    for service in SERVICES.values()
    for name, risk in service.risks.items()
}
LOCAL_BACKUPS = Risk(
    "local-backups",
    "the backups are lost with the databases' disk",
    located("set BACKUP_CONF=FILE, see docs/how-to/backups.md"),
    backup_settings.VARIABLE,
)
PLAIN_TEXT = Risk(
    "plain-text",
    "passwords and data travel between hosts unencrypted",
    located("set QS_DATABASE_TLS=true and the like, see docs/how-to/external-servers.md"),
    "ENCRYPTED",
)
NO_RECEIVER = Risk("no-receiver", "alerts page nobody", located("add a [receiver], see docs/how-to/alerts.md"))
NO_HEARTBEAT = Risk(
    "no-heartbeat",
    "a dead Prometheus pages nobody",
    located("set HEARTBEAT_URL_FILE=FILE, see docs/how-to/production.md"),
    heartbeat.VARIABLE,
)
RISKS = (
    *map(of_simulator, SIMULATED),
    *OF_SERVICES,
    LOCAL_BACKUPS,
    PLAIN_TEXT,
    *(() if PROJECT.tables["receiver"] else (NO_RECEIVER,)),
    NO_HEARTBEAT,
)


def accepted() -> list[str]:
    """Return the names in ACCEPT_RISKS, of the shell or else of .env."""
    return re.findall(r"[^ ,]+", env_file.setting(ACCEPT))


def require_chosen(
    containers: Settings,
    *,
    has_postgres: bool = True,
    unencrypted: Collection[str] = (),
    further: Mapping[str, str] | None = None,
) -> None:
    """Raise one `StackError` that lists each risk that is neither settled nor accepted.

    `containers` has each container's environment. `unencrypted` has the repairs of further plain-text connections.
    `further` has the advice on each risk of the runtime, by name.
    """
    found, names = (
        dict(_open(containers, has_postgres=has_postgres, unencrypted=unencrypted), **further or {}),
        accepted(),
    )
    # A leftover name would hide the loss of the setting that has settled its risk. Plain Compose sees less of TLS than
    # this function does, and may need that name.
    stale = [name for name in names if name not in {*found, PLAIN_TEXT.name}]
    lines = [f"  {name}: {advice}" for name, advice in found.items() if name not in names]
    lines += [f"  {name}: this stack has no such risk; remove it from {ACCEPT}" for name in stale]
    if lines:
        last = f"Settle each in .env, or accept what remains by name: {ACCEPT}={','.join(found)}"
        raise StackError("\n".join(["production has open choices, so nothing was changed:", *lines, last]))


def _open(containers: Settings, *, has_postgres: bool, unencrypted: Collection[str]) -> Iterator[tuple[str, str]]:
    """Yield the name and the advice of each risk that is not settled."""
    marks = {**containers.get("tools", {}), **login.given(*(simulated.variable(one.name) for one in SIMULATED))}
    replaced, marked = simulated.replaced(containers), simulated.declared_replaced(marks)
    plain = dict.fromkeys([*_without_tls(containers), *unencrypted])
    settled = {of_simulator(one): one.name in (replaced if one.used_with else marked) for one in SIMULATED}
    settled |= {risk: _is_on(containers[service].get(risk.variable)) for risk, service in OF_SERVICES.items()}
    settled[LOCAL_BACKUPS] = not has_postgres or backup_settings.names_repository(backup_settings.file().read_bytes())
    settled |= {PLAIN_TEXT: not plain, NO_HEARTBEAT: bool(heartbeat.file())}
    for risk in RISKS:
        if not settled.get(risk):
            yield risk.name, f"{risk.means}; {', and '.join(plain) if risk is PLAIN_TEXT else risk.repair}"


def _without_tls(containers: Settings) -> Iterator[str]:
    """Yield the repair of each connection from a service to another host that has no TLS."""
    inside = "|".join([THIS_HOST, *(re.escape(name.removesuffix("-1")) for name in containers)])
    for addresses, tls in TLS.items():
        for service in SERVICES:
            given = containers[service]
            hosts = (each.partition(":")[0] for each in re.findall(r"[^ ,]+", given.get(addresses) or ""))
            if not _is_on(given.get(tls)) and not all(re.fullmatch(rf"({inside})(-\d+)?", host) for host in hosts):
                yield f"set {SERVICES[service].overriding.get(tls, tls)}=true"


def _is_on(value: object) -> bool:
    return str(value or "").lower() not in OFF
