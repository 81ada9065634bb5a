"""Runs the distribution's RabbitMQ server directly, without the wrapper that changes user and directory.

Every stack has its own supervised epmd (Erlang's port mapper) on a loopback port, because the epmd that Erlang starts
by default outlives the broker and listens on every address.
"""

import os
import shlex
from pathlib import Path

from quicksand.base.checkout import INFRA, PYTHON
from quicksand.base.ports import HOST, OFFSETS
from quicksand.runtimes.native import jobs, passwords
from quicksand.runtimes.native.layout import Layout, write
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program, installed
from quicksand.stack import JOB_SECONDS, probes
from quicksand.stack.alarms import REFUSAL, alarm
from quicksand.topology.drift import contains, differences
from quicksand.topology.files import read_definitions
from quicksand.topology.leftovers import removed_services
from quicksand.topology.losses import unrecorded
from quicksand.topology.management import Management, ManagementError
from quicksand.topology.partitions import with_live_partitions

BINARIES = Path(os.environ.get("QUICKSAND_RABBITMQ_BIN") or "/usr/lib/rabbitmq/bin")
SERVER = str((BINARIES / "rabbitmq-server").resolve())  # the link's target names the version, so `up` notices a new one
CONTROL = str(BINARIES / "rabbitmqctl")
# Arguments for `control`. `NO_MEMORY` raises a memory alarm that blocks publishers; `MEMORY` restores the normal limit.
NO_MEMORY = ("set_vm_memory_high_watermark", "0.00001")
MEMORY = ("set_vm_memory_high_watermark", "absolute", "512MiB")
# A change of these files restarts the broker. users.json is not listed, because the topology job applies it live.
FILES = ("10-rabbitmq.conf", "20-native.conf", "advanced.config", "enabled_plugins")
LOOPBACK = "{127,0,0,1}"
DATA_LOST = (
    "warning: the broker has lost its data. Its queues are declared again, and the services republish their outboxes:"
    " quicksand doctor shows whether they are done"
)


def programs(layout: Layout, plan: Plan) -> list[Program]:
    port = plan.ports["epmd"]
    own = {name: plan.ports[name] for name in OFFSETS if name.startswith("rabbitmq")}
    return [
        Program(
            name="epmd",
            command=(installed("epmd"), "-address", HOST, "-port", str(port)),
            waits_for="listens",
            ready=lambda: probes.listens(port),
            ports={"epmd": port},
            stop_seconds=5,
        ),
        Program(
            name="rabbitmq",
            command=(installed(SERVER),),
            waits_for="accepts connections",
            ready=lambda: _is_ready(layout, plan),
            ports=own,
            environment=environment(layout, plan),
            trouble=lambda: alarm(own["rabbitmq-management"], "topology", passwords.password(layout, "topology")),
            cause=REFUSAL,
            files=tuple(layout.config / "rabbitmq" / name for name in FILES),
        ),
    ]


def environment(layout: Layout, plan: Plan) -> dict[str, str]:
    """Return the variables that isolate this stack's broker. rabbitmqctl needs the same variables to find it."""
    data = layout.data("rabbitmq")
    return {
        "HOME": str(data),  # Erlang keeps its cookie in HOME
        "RABBITMQ_CONF_ENV_FILE": "/dev/null",  # ignore the distribution's settings
        "RABBITMQ_NODENAME": "rabbit@localhost",  # fixed, because renaming the host would otherwise lose the data
        "RABBITMQ_NODE_IP_ADDRESS": HOST,
        "RABBITMQ_NODE_PORT": str(plan.ports["rabbitmq"]),
        "RABBITMQ_DIST_PORT": str(plan.ports["rabbitmq-distribution"]),
        "RABBITMQ_MNESIA_BASE": _plain_path(layout, data / "mnesia"),
        "RABBITMQ_LOG_BASE": _plain_path(layout, layout.logs),
        "RABBITMQ_LOGS": "-",
        "RABBITMQ_CONFIG_FILES": _plain_path(layout, layout.config / "rabbitmq" / "*.conf"),
        "RABBITMQ_ADVANCED_CONFIG_FILE": _plain_path(layout, layout.config / "rabbitmq" / "advanced.config"),
        "RABBITMQ_ENABLED_PLUGINS_FILE": str(layout.config / "rabbitmq" / "enabled_plugins"),
        "ERL_EPMD_ADDRESS": HOST,
        "ERL_EPMD_PORT": str(plan.ports["epmd"]),
        # Unbind Erlang's schedulers from cores: a bound scheduler stalls for seconds if a busy process shares its core.
        "RABBITMQ_SCHEDULER_BIND_TYPE": "u",
        # Stop idle schedulers from spinning, to save CPU. Slow Raft's heartbeat (aten), because this broker has no
        # peer.
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+sbwt none +sbwtdcpu none +sbwtdio none -aten heartbeat_interval 5000 "
        f"-kernel inet_dist_use_interface {LOOPBACK}",
    }


def configure(layout: Layout, plan: Plan) -> None:
    """Write the broker's configuration files, except the users."""
    for name in ("rabbitmq.conf", "advanced.config", "enabled_plugins"):
        prefix = "10-" if name.endswith(".conf") else ""  # read in order; later files take precedence
        layout.configure(f"rabbitmq/{prefix}{name}", (INFRA / "rabbitmq" / name).read_text())
    layout.configure(
        "rabbitmq/20-native.conf",
        f"""management.tcp.ip = {HOST}
management.tcp.port = {plan.ports["rabbitmq-management"]}
prometheus.tcp.ip = {HOST}
prometheus.tcp.port = {plan.ports["rabbitmq-metrics"]}
load_definitions = {_plain_path(layout, _users(layout))}
""",
    )


def _plain_path(layout: Layout, path: Path) -> str:
    """Return an ASCII name without spaces for `path`, through the server's working directory if necessary.

    RabbitMQ needs such a name: the disk monitor of version 3.10 passes the directory to a shell unquoted, and the .conf
    parser and the management plugin fail on letters beyond Latin-1.
    """
    if shlex.quote(str(path)) == str(path):
        return str(path)
    return f"/proc/self/cwd/{os.path.relpath(path, layout.data('rabbitmq'))}"


def render_users(layout: Layout) -> None:
    """Write the users, vhosts and permissions that the broker loads at boot. Passwords are hashed."""
    secrets = {"QS_SECRETS_DIR": str(passwords.directory(layout, "topology"))}
    text = jobs.run(layout, "rabbitmq-users", [PYTHON, "-m", "quicksand.topology", "users"], env=secrets)
    write(_users(layout), text)


def _users(layout: Layout) -> Path:
    return layout.config / "rabbitmq" / "users.json"


def apply_topology(layout: Layout, plan: Plan) -> list[str]:
    """Declare exchanges, queues, bindings and policies, and verify them. Returns warnings about removed services."""
    command: list[str | Path] = [PYTHON, "-m", "quicksand.topology", "apply", "--users", _users(layout)]
    output = jobs.run(layout, "topology", command, env=topology_environment(layout, plan), timeout_seconds=JOB_SECONDS)
    return [line for line in output.splitlines() if line.startswith("warning: ")]


def is_empty(layout: Layout, plan: Plan) -> bool:
    """Whether the broker responds but has no queues, which means that it is new or has lost its data."""
    try:
        return not _management(layout, plan).get("definitions")["queues"]
    except ManagementError:
        return False


def lacks_topology(layout: Layout, plan: Plan) -> bool:
    """Whether the broker responds, and the topology job would add or change something."""
    broker = _management(layout, plan)
    try:
        wanted, live = with_live_partitions(read_definitions(), broker), broker.get("definitions")
    except ManagementError:
        return False
    return not all(contains(live, section, rows) for section, rows in wanted.items())


def has_topology(layout: Layout, plan: Plan) -> bool:
    """Whether the broker responds, and the topology job would neither change nor report anything."""
    broker = _management(layout, plan)
    try:
        wanted, live = with_live_partitions(read_definitions(), broker), broker.get("definitions")
        return not (differences(wanted, broker) or removed_services(wanted, live) or unrecorded(wanted, live))
    except ManagementError:  # the job reports it
        return False


def _management(layout: Layout, plan: Plan) -> Management:
    url = f"http://{HOST}:{plan.ports['rabbitmq-management']}"
    return Management(url, "topology", passwords.password(layout, "topology"))


def topology_environment(layout: Layout, plan: Plan) -> dict[str, str]:
    return {
        "QS_SECRETS_DIR": str(passwords.directory(layout, "topology")),
        "QS_MANAGEMENT_URL": f"http://{HOST}:{plan.ports['rabbitmq-management']}",
    }


def control(layout: Layout, plan: Plan, *args: str, stdin: str = "") -> str:
    """Run rabbitmqctl and return its output, as in `control(layout, plan, *NO_MEMORY)`."""
    quiet = [] if stdin else ["--quiet"]  # given an option, rabbitmqctl ignores stdin
    return jobs.run(layout, "rabbitmqctl", [CONTROL, *quiet, *args], env=environment(layout, plan), stdin=stdin)


def _is_ready(layout: Layout, plan: Plan) -> bool:
    password = passwords.password(layout, "topology")
    management = plan.ports["rabbitmq-management"]
    managed = probes.http_ok(management, "/api/health/checks/local-alarms", user="topology", password=password)
    return managed and probes.listens(plan.ports["rabbitmq-metrics"]) and probes.listens(plan.ports["rabbitmq"])
