"""Generates the Compose configuration of the services: their containers, migration jobs, secrets and overlay files."""

import json
from collections.abc import Iterable, Mapping

import yaml

from quicksand.base import compose_files, yaml_files
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import DeclarationError
from quicksand.base.frontends import FRONTENDS
from quicksand.base.passwords import FILES, POSTGRES_ROLES, RABBITMQ_USERS, of_service
from quicksand.base.project import PROJECT
from quicksand.base.services import ADDRESSES, HOSTED, IN_CONTAINER, ROOM, SERVICES, SIDECARS, Service
from quicksand.base.services.names import redis_user
from quicksand.base.shared_secrets import SHARED_SECRETS, SharedSecret
from quicksand.base.simulators import PORTS, SIMULATORS, Simulator
from quicksand.dev.generate import openapi, risks, uploads
from quicksand.ops import sidecar_sql

SERVERS, TOOLS = "infra/compose/servers.yml", "infra/compose/tools.yml"
NETWORKS = ("edge", "broker", "data", "tracing")  # every service joins these networks
HOST_GATEWAY = '    extra_hosts: ["host.docker.internal:host-gateway"]\n'
# The text of a comment in the generated docker-compose.yml.
ROUTES = "a change recreates the edge, which loads the new routes"
GENERATED = """\
# Generated from services/*/service.toml by `quicksand generate`: the migrations, production's risks, and each
# container's secrets.

# Wait for both the primary and the synchronous standby, so that no commit blocks on a missing standby.
x-database: &database {{postgres-1: {{condition: service_healthy}}, postgres-2: {{condition: service_healthy}}}}

services:

{migrations}
{risks}
  # -- the files in /run/secrets, merged into the containers of servers.yml, jobs.yml and tools.yml
{holders}"""

WATCH = """\
# Generated from services/*/service.toml by `quicksand generate`. For development: a saved file is copied into the
# containers of its service, which then restart.
#   docker compose -f docker-compose.yml -f infra/compose/watch.yml watch
x-watched: &watched
  read_only: false  # Docker copies nothing into a read-only root
  stop_signal: SIGKILL  # draining takes seconds, and a service loses nothing without it
  user: nobody  # older engines copy files only for a user who has a name
  build: {args: {OWNER: nobody}}

"""

# The containers that the overlay for external servers disables: the bundled servers, and whatever needs them.
OUR_SERVERS = (
    *("postgres-1", "postgres-2", "etcd", "rabbitmq", "redis"),
    *("topology", "postgres-exporter-1", "postgres-exporter-2", "redis-exporter", ROOM),
)
# The variables that point at the bundled servers. That overlay removes them.
OUR_ADDRESSES = ("QS_DATABASE_HOSTS", "QS_BROKER_HOST", "QS_REDIS_HOST")
OUR_TOOLS_ADDRESSES = (*OUR_ADDRESSES, "MANAGEMENT_URL", "AMQP_ADDRESS", "POSTGRES_PRIMARY", "POSTGRES_REPLICA")
# The beginning of own-servers.yml, the overlay for external servers (those that the user provides).
OWN_SERVERS = """\
# Generated from services/*/service.toml by `quicksand generate`. The stack on external servers:
#   OWN_SERVERS=~/servers docker compose -f docker-compose.yml -f infra/compose/own-servers.yml up --wait
# That directory has servers.env for all services, SERVICE.env for one, and certificates/.
# See docs/how-to/external-servers.md.
x-done: &done {condition: service_completed_successfully}

x-settings: &settings "${OWN_SERVERS:?name the directory of servers.env: docs/how-to/external-servers.md}/servers.env"

x-certificates: &certificates
  - type: bind
    source: ${OWN_SERVERS}/certificates
    target: /certificates
    read_only: true
    bind: {create_host_path: false}

services:
  # Disables the bundled servers, and the containers that need them.
"""


def regions() -> dict[str, dict[str, str]]:
    """Return the text of each generated region (between marker comments) of the hand-written Compose files.

    The result is keyed by path, and then by region name.
    """
    own = sorted(file.relative_to(CHECKOUT).as_posix() for file in yaml_files.find(CHECKOUT, compose_files.OWN))
    image = f"    image: ${{COMPOSE_PROJECT_NAME}}-{ROOM}\n"
    owners = [f"{name}_owner" for name in HOSTED][:1]  # drills need this role to lock a table of the first service
    secrets = {_secret_name(user): f"${{SECRETS}}/{file}" for user, file in FILES.items()}
    secrets |= {shared.source: shared.in_compose for shared in SHARED_SECRETS}
    return {
        compose_files.ROOT: {
            "name": f"name: {_yaml_string(PROJECT.name)}\n",
            "included": "".join(f"      - {path}\n" for path in own),
            "edge": _edge(),
            "services": "\n".join(map(_service, SERVICES.values())),
            "secrets": "".join(f'  {source}: {{file: "{file}"}}\n' for source, file in secrets.items()),
        },
        SERVERS: {"ports": "".join(f"      - ${{{port.host_variable}}}\n" for port in PORTS)},
        TOOLS: {
            "room": f"  {ROOM}:\n{image}    hostname: {ROOM}\n",
            "simulators": "".join(
                f"        {one.http.variable}: http://{one.http.address}\n" for one in SIMULATORS.values()
            ),
            "owner": _passwords({user: FILES[user] for user in owners}),
            "hands": image,
        },
    }


def check_dependencies(read: compose_files.Read) -> None:
    """Raise `DeclarationError` unless each name in a service's `depends_on` is both a container and a network."""
    document = compose_files.merged(read)
    known = sorted(document["services"].keys() & document["networks"].keys() - {*NETWORKS, "hands"})
    for one in SERVICES.values():
        if unknown := [name for name in one.depends_on if name not in known]:
            advice = f"choose from {', '.join(known)}" if known else "leave it empty"
            raise DeclarationError(
                f"services/{one.name}/service.toml: depends_on names {unknown[0]}, but no {compose_files.OWN} has a"
                f" container and a network of that name: {advice}"
            )


def _yaml_string(word: str) -> str:
    """Quote a word that YAML would not read as a string, such as `on`."""
    return word if yaml.safe_load(word) == word else json.dumps(word)


def _edge() -> str:
    probe = next((one.paths[0] for one in SERVICES.values() if one.paths), "")
    linked = (one.http.host_variable for one in SIMULATORS.values())
    lines = [
        f"EDGE_SERVICES: ${{EDGE_SERVICES:-{','.join(SERVICES)}}}  # {ROUTES}",
        f'EDGE_PROBE: "{probe}"  # the path that the health check requests once',
        f"EDGE_ROOM: {ROOM}:8080 resolvers docker init-addr none  # the control room's address, in development",
        *(f"{variable}: ${{{variable}}}" for variable in linked),
    ]
    return _frontends(".") + "    environment:\n" + "".join(f"      {line}\n" for line in lines)


def _frontends(checkout: str, below: str = "") -> str:
    """Return the `volumes` line that mounts the front ends' files, or an empty string if there are none."""
    mounts = ", ".join(f'"{checkout}/{one.place}:{below}/{one.place}:ro"' for one in FRONTENDS.values())
    return f"    volumes: [{mounts}]\n" if mounts else ""


def generated_yml() -> str:
    """The text of infra/compose/generated.yml."""
    check = risks.container(map(_per_environment, SIDECARS.values()))
    return GENERATED.format(migrations="\n".join(map(_migration, SERVICES)), risks=check, holders=_secret_mounts())


def watch() -> str:
    """The text of infra/compose/watch.yml."""
    return WATCH + "services:" + ("\n" if SERVICES else " {}\n") + "".join(map(_watched, SERVICES))


def own_servers(tools: str) -> str:
    """The text of infra/compose/own-servers.yml. `tools` is the text of tools.yml."""
    absent = (f"  {name}: {{profiles: !override [our-servers]}}\n" for name in OUR_SERVERS)
    services = map(_on_own_servers, SERVICES.values())
    return "".join([OWN_SERVERS, *absent, risks.ON_OWN_SERVERS, *services, _tools_on_own_servers(tools)])


def _tools_on_own_servers(tools: str) -> str:
    defaults = compose_files.parsed(tools)["services"]["tools"]["environment"]
    kept = {key: value for key, value in defaults.items() if key not in OUR_TOOLS_ADDRESSES}
    variables = "".join(f"      {key}: {json.dumps(str(value))}\n" for key, value in kept.items())
    return f"""
  # It reads the files itself, because it needs the settings of every service at once.
  tools:
    environment: !override
{variables}      OWN_SERVERS: /own-servers
    volumes:
      - type: bind
        source: ${{OWN_SERVERS}}
        target: /own-servers
        read_only: true
        bind: {{create_host_path: false}}
"""


def _on_own_servers(one: Service) -> str:
    """Return a service's part of the overlay for external servers.

    The overlay replaces the whole `environment`, because `environment` wins over `env_file`, and an overlay cannot
    remove single variables.
    """
    name = one.name
    bases = compose_files.parsed((KIT / compose_files.COMMON).read_text())["services"]
    common = bases["service"]["environment"] | (bases["spooling"]["environment"] if _spools(one) else {})
    kept = {key: value for key, value in (common | _variables(one)).items() if key not in OUR_ADDRESSES}
    # Leave out variables without a value, except those in `pass_env`: they would unset the value from an `env_file`.
    variables = "".join(f"      {key}: {json.dumps(str(value))}\n" for key, value in kept.items() if value is not None)
    variables += "".join(f"      {key}:\n" for key in one.pass_env if kept.get(key, "") is None)
    needed = [f"migrate-{name}: *done", *map(_started_condition, one.depends_on)]
    files = f'[*settings, {{path: "${{OWN_SERVERS}}/{name}.env", required: false}}]'
    database = {key: value for key, value in one.database_variables("compose").items() if key not in OUR_ADDRESSES}
    migrating = "".join(f", {key}: {json.dumps(value)}" for key, value in database.items())
    return f"""
  migrate-{name}:
    depends_on: !override {{secrets: *done}}
    environment: !override {{ENVIRONMENT: "${{ENVIRONMENT}}", ACCEPT_CONTRACTS: "${{ACCEPT_CONTRACTS:-}}"{migrating}}}
    env_file: {files}
    volumes: *certificates
  {name}:
    depends_on: !override {{{", ".join(needed)}}}
    environment: !override
{variables}    env_file: {files}
    volumes: *certificates
"""


def _watched(name: str) -> str:
    rule = "        - {{action: sync+restart, path: services/{0}/{1}, target: /opt/service/{1}}}\n"
    own = [each.name for each in SERVICES[name].code if each.parent == CHECKOUT / "services" / name]
    return f"""\
  {name}:
    <<: *watched
    develop:
      watch:
{"".join(rule.format(name, package) for package in reversed(own))}\
        - {{action: sync+restart, path: services/chassis/chassis, target: /opt/service/chassis}}
"""


def _secret_mounts() -> str:
    """Return the part of generated.yml that mounts secrets into the servers', jobs' and tools' containers."""
    redis = {"redis": "redis", "redis_exporter": "redis_exporter"}
    broker = {user: f"{user}_password" for user in RABBITMQ_USERS}
    overriding = dict.fromkeys(variable for one in SIDECARS.values() for variable in one.overriding.values())
    environment = json.dumps({IN_CONTAINER: "compose", **overriding})
    to_sidecars = f"    environment: {environment}\n{HOST_GATEWAY}" if SIDECARS else ""
    return "".join(
        [
            "  postgres-1:\n    secrets: &postgres\n",
            _passwords({user: user for user in (*POSTGRES_ROLES, "patroni")}),
            "      - {source: backup-conf, target: backup_conf}\n",
            "  postgres-2: {secrets: *postgres}\n",
            "  redis:\n    secrets:\n",
            _passwords(redis | {redis_user(service): f"user-{service}" for service in SERVICES}),
            # This job checks that the files are readable.
            f"  secrets:\n{_frontends('../..', '/sources')}    secrets:\n",
            "      - {source: grafana-admin, target: grafana_admin}\n",
            _passwords({user: user for user in FILES} | broker),
            f"  {ROOM}:\n{to_sidecars}" if SIDECARS else "",
            f"  tools:\n{to_sidecars}    secrets:\n",
            "      - {source: signing-key, target: tokens/signing_key.json}\n",
            _passwords({user: FILES[user] for user in ("verifier", "monitor")}),
            *(_passwords({user: f"{name}/{file}" for file, user in of_service(name).items()}) for name in SERVICES),
            *(_simulator(one) for one in SIMULATORS.values() if one.secrets),
        ]
    )


def _simulator(one: Simulator) -> str:
    shared = [each for each in SHARED_SECRETS if each.simulator is one]
    environment = json.dumps({"ENVIRONMENT": "${ENVIRONMENT}"} | _secret_path_variables(shared))
    return f"  {one.container}:\n    environment: {environment}\n    secrets:\n{_shared_secret_mounts(shared)}"


def _migration(name: str) -> str:
    variables = SERVICES[name].database_variables("compose") | _per_environment(SERVICES[name])
    server = f"    environment: {json.dumps(variables)}\n{HOST_GATEWAY}" if variables else ""
    return f"""\
  migrate-{name}:
    extends: {{file: common.yml, service: migration}}
    image: ${{COMPOSE_PROJECT_NAME}}-{name}
    command: [python, -m, chassis, migrate, {name}]
    depends_on: *database
{server}    secrets: [{{source: {_secret_name(f"{name}_owner")}, target: owner_password}}]
"""


def _service(one: Service) -> str:
    name = one.name
    needed = [f"migrate-{name}: *done", "topology: *done", *map(_started_condition, one.depends_on)]
    variables = [
        f"{variable}: {json.dumps(value)}" for variable, value in (_variables(one) | _per_environment(one)).items()
    ]
    passwords = {user: file for file, user in of_service(name).items()}
    host = HOST_GATEWAY if one.calls_host else ""
    base = f"    extends: {{file: {compose_files.COMMON}, service: spooling}}\n" if _spools(one) else ""
    return f"""\
  {name}:
    <<: *service
{base}    image: ${{COMPOSE_PROJECT_NAME}}-{name}
    build: {{args: {{SERVICE: {name}}}}}
    depends_on: {{{", ".join(needed)}}}
    environment: {{{", ".join(variables)}}}
    networks: [{", ".join([*NETWORKS, *one.depends_on])}]
{host}    scale: {one.replicas}
    mem_limit: {one.memory}
    cpus: {one.cpus}
    secrets:
{_passwords(passwords)}{_shared_secret_mounts(_shared_with(one))}"""


def _spools(one: Service) -> bool:
    """Whether the service accepts uploads, and so needs space for temporary files."""
    return uploads.spools(openapi.routes_of(one.name))


def _variables(one: Service) -> dict[str, str | None]:
    """Return a service's environment. For a `None` value, Compose takes the variable from the shell or from .env."""
    return dict.fromkeys(one.pass_env) | one.variables(**ADDRESSES) | _secret_path_variables(_shared_with(one))


def _per_environment(one: Service) -> dict[str, str]:
    """Return a sidecar's overridable settings, as Compose expressions that prefer the shell's or .env's value."""
    declared = sidecar_sql.declared(one.name, "compose") if one.sidecar else {}
    for setting in declared.keys() & {*one.pass_env} - one.variables(**ADDRESSES).keys():
        declared[setting] = f"${{{setting}:-{declared[setting]}}}"
    return {setting: f"${{{one.overriding[setting]}-{value}}}" for setting, value in declared.items()}


def _shared_with(one: Service) -> list[SharedSecret]:
    return [each for each in SHARED_SECRETS if one.name in each.services]


def _secret_path_variables(shared: Iterable[SharedSecret]) -> dict[str, str]:
    """Return variables that exist only to make Compose replace a container when a secret's path changes."""
    return {each.variable: f"${{{each.variable}:-}}" for each in shared}


def _shared_secret_mounts(shared: Iterable[SharedSecret]) -> str:
    return "".join(f"      - {{source: {each.source}, target: {each.name}}}\n" for each in shared)


def _started_condition(component: str) -> str:
    return f"{component}: {{condition: service_started}}"


def _secret_name(user: str) -> str:
    """Return the name of a user's password among Compose's secrets."""
    return FILES[user].replace("/", "-")


def _passwords(passwords: Mapping[str, str]) -> str:
    """Return a container's `secrets` entries. `passwords` maps each user to the file's name in the container."""
    lines: Iterable[str] = (f"- {{source: {_secret_name(user)}, target: {file}}}" for user, file in passwords.items())
    return "".join(f"      {line}\n" for line in lines)
