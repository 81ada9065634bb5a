"""Create a sidecar: a service on an existing application's database, which publishes that application's events."""

import os
import re
import ssl
import sys
from functools import partial
from urllib.parse import parse_qsl, unquote, urlsplit

from quicksand.base import home
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.base.services.schema import NAME
from quicksand.dev.scaffold import answers, commands, template
from quicksand.dev.scaffold.trial import Trial

LOCAL = ("localhost", "127.0.0.1", "::1")
URL = "postgresql://ROLE@HOST:PORT/DATABASE"
TEMPLATE = f"{template.TEMPLATE.rpartition('/')[0]}/sidecar"
CA_FILE = "database-ca.crt"  # stored in the sidecar's Python package, so that every image includes the file
# The URL parameters that select TLS in libpq, JDBC, asyncpg and node-postgres, and their values by meaning.
SWITCHES = ("sslmode", "ssl", "requiressl")
REQUIRED = ("require", "verify-ca", "verify-full", "true", "1")
NOT_REQUIRED = ("prefer", "allow")
DISABLED = ("disable", "false", "0")
# URL parameters that configure only the application's own client, and can be ignored.
IRRELEVANT = re.compile(r"(fallback_)?application_name|connect_timeout|(client_)?encoding|pool|keepalives\w*")
CERTIFICATES = re.compile(r"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")
NEXT = """before quicksand up:
  declare the events' fields in services/{name}/{name}/events.py, and run quicksand generate
  quicksand sidecar-sql {name} | psql URL_OF_AN_ADMINISTRATOR
then the application can: SELECT {name}_sidecar.emit_event('{type}', KEY, JSON)"""


def server(name: str, address: str) -> dict[str, object]:
    """Derive the template's answers from the application's database URL, without its password. Raises `StackError`."""
    malformed = StackError(f"--database must be the application's URL, as in {URL}")
    try:
        url = urlsplit(address)
        host, port = "{host}" if url.hostname in LOCAL else url.hostname or "", url.port or 5432
    except ValueError:
        raise malformed from None
    role, database = unquote(url.username or ""), unquote(url.path.removeprefix("/"))
    is_complete = re.fullmatch(r"[\w.:-]+|\{host\}", host) and re.fullmatch(r"[\w.@-]+", role)
    if not (url.scheme.startswith("postg") and is_complete and re.fullmatch(NAME, database)):
        raise malformed
    if role in (f"{name}_{kind}" for kind in ("app", "owner", "verifier", "emitter", "sidecar")):
        raise StackError(f"a sidecar called {name} needs the name {role} for itself: choose another name")
    return {"hosts": f"{host}:{port}", "database": database, "role": role, "tls": tls(address)[0]}


def tls(address: str) -> tuple[bool, str]:
    """Return whether the URL requires TLS, and the PEM certificates of the CA that it names.

    As in libpq, the variables PGSSLMODE and PGSSLROOTCERT supply defaults. Raises `StackError` for a URL parameter that
    a sidecar cannot apply.
    """
    parameters = dict(parse_qsl(urlsplit(address).query.replace("+", "%2B"), keep_blank_values=True))
    ca_file = parameters.pop("sslrootcert", None)
    switches = {name: parameters.pop(name).lower() for name in SWITCHES if name in parameters}
    if not switches and (mode := os.environ.get("PGSSLMODE")):
        switches = {"PGSSLMODE": mode}
    for name in parameters:
        if name in {"sslcert", "sslkey"}:
            advice = "remove it, and set QS_DATABASE_CERTIFICATE_FILE and QS_DATABASE_KEY_FILE afterwards"
            raise StackError(f"--database has {name}, and no private key is copied into the project: {advice}")
        if not IRRELEVANT.fullmatch(name):
            raise StackError(f"--database has the parameter {name}, which a sidecar cannot apply: remove it")
    for name, value in switches.items():
        if value not in (*REQUIRED, *NOT_REQUIRED, *DISABLED):
            raise StackError(f"a sidecar has no {name}={value}: it uses sslmode=verify-full, or sslmode=disable")
    is_required = bool(ca_file) or any(value in REQUIRED for value in switches.values())
    if disabled := [name for name, value in switches.items() if value in DISABLED]:
        if is_required:
            raise StackError(f"--database demands TLS, and {disabled[0]} turns it off: remove one of them")
        return False, ""
    ca_file = ca_file or os.environ.get("PGSSLROOTCERT", "")
    return is_required or bool(ca_file), "" if ca_file in {"", "system"} else _certificates(ca_file)


def _certificates(path: str) -> str:
    """Read only the certificates from a PEM file, so that a private key in that file is never copied."""
    try:
        content = home.expanded(path).read_bytes()
        found = "".join(f"{each}\n" for each in CERTIFICATES.findall(content.decode(errors="replace")))
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=found)
    except ssl.SSLError, ValueError, TypeError:
        raise StackError(f"sslrootcert names {path}, which has no certificate: put the CA's there, in PEM") from None
    except OSError as error:
        raise StackError(f"sslrootcert names {path}, which cannot be read ({error.strerror}): correct it") from None
    return found


def _write(trial: Trial, name: str, given: dict[str, object], certificates: str) -> None:
    ca_file = f"{name}/{CA_FILE}" if certificates else ""
    template.fill(trial, TEMPLATE, given | {"ca_file": ca_file})
    if ca_file:
        (trial.root / "services" / name / ca_file).write_text(certificates, encoding="ascii")


def _events(text: str) -> dict[str, str]:
    """Parse `--emits` into event types, keyed by class name."""
    found = {}
    for type_ in map(answers.new_event, answers.listed(text) or [text]):
        found[re.sub(r"[._]", "", type_.removesuffix(".v1").title())] = type_
    return found


def main() -> None:
    parser = Parser(prog="quicksand new-sidecar", description=__doc__)
    parser.add_argument("name")
    parser.add_argument("--database", required=True, metavar="URL", help=f"the application's: {URL}")
    parser.add_argument("--emits", required=True, metavar="EVENT,..", help="its events, such as item.created")
    parser.add_argument("--dry-run", action="store_true", help="show what would change, and change nothing")
    arguments = parser.parse_args()
    name = arguments.name
    try:
        answers.check_service_name(name)
        events = _events(arguments.emits)
        given = {
            "name": name,
            "emits": events,
            "port_offset": answers.free_port_offset(),
            **server(name, arguments.database),
        }
        write = partial(_write, name=name, given=given, certificates=tls(arguments.database)[1])
        commands.add(name, write, dry_run=arguments.dry_run, page="sidecars")
    except StackError as error:
        sys.exit(str(error))
    if not arguments.dry_run:
        print(NEXT.format(name=name, type=next(iter(events.values()))))


if __name__ == "__main__":
    main()
