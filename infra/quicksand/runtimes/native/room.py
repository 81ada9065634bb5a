"""Runs the control room behind the edge. On this runtime it can inject faults into every component."""

from quicksand.base import addresses, extras
from quicksand.base.checkout import CHECKOUT, PACKAGE, PYTHON
from quicksand.base.ports import HOST
from quicksand.base.project import FILE, PROJECT
from quicksand.base.services import ROOM, SERVICES, SIDECARS
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program
from quicksand.stack import probes
from quicksand.topology.files import DEFINITIONS

# A change of these paths restarts the control room at the next `up`.
CODE = (
    *(PACKAGE / name for name in ("control_room", "drill", "load", "observe", "verify")),
    *(CHECKOUT / "loadtest" / name for name in ("drills", PROJECT.package)),
    CHECKOUT / FILE,
    extras.monitoring_root() / "grafana" / "dashboards",
    DEFINITIONS,  # the control room's map shows the message flows from this file
)
CONTACTED = (*addresses.URLS, *addresses.SERVERS)
IN_CONTAINERS = {"grafana"}  # components that the native runtime does not have


def program(layout: Layout, plan: Plan) -> Program:
    port = plan.ports[ROOM]
    places = {name: f"{HOST}:{plan.ports[name]}" for name in CONTACTED if name not in IN_CONTAINERS}
    of_sidecars = {
        variable: plan.settings[name][setting]
        for name, sidecar in SIDECARS.items()
        for setting, variable in sidecar.overriding.items()
        if setting in plan.settings.get(name, {})
    }
    return Program(
        name=ROOM,
        command=(str(PYTHON), "-m", "quicksand.control_room"),
        waits_for="responds to /room/healthz",
        ready=lambda: probes.http_ok(port, "/room/healthz"),
        ports={ROOM: port},
        environment={
            "ENVIRONMENT": "development",
            "ROOM_PORT": str(port),
            "ROOM_JOURNAL": str(layout.journal),
            "ROOM_LOGS": str(layout.logs),
            "ROOM_STAND_INS": " ".join(filter(None, map(plan.stand_in, SERVICES))),
            "RUNTIME": "native",
            "STACK": layout.root.name,
            "QUICKSAND_STATE": str(layout.root.parent),
            "QUICKSAND_SECRETS": str(layout.secrets),
            **addresses.variables(places),
            "POSTGRES_PRIMARY": f"{HOST}:{plan.ports['postgres-1']}",
            "POSTGRES_REPLICA": f"{HOST}:{plan.ports['postgres-2']}",
            **of_sidecars,
        },
        files=CODE,
        stop_seconds=60,  # time to undo an active fault
    )
