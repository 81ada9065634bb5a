"""Create a sidecar: a service on an existing application's database, which publishes that application's events."""

import re
import sys
from functools import partial
from urllib.parse import parse_qs, unquote, urlsplit

from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.base.services.schema import NAME
from quicksand.dev.scaffold import answers, commands, template

LOCAL = ("localhost", "127.0.0.1", "::1")
URL = "postgresql://ROLE@HOST:PORT/DATABASE"
TEMPLATE = f"{template.TEMPLATE.rpartition('/')[0]}/sidecar"
NEXT = """before quicksand up:
  declare the events' fields in services/{name}/{name}/events.py, and run quicksand generate
  quicksand sidecar-sql {name} | psql URL_OF_AN_ADMINISTRATOR
  let the application's pg_dump run as that administrator: its own role cannot read the new schema
then the application can: SELECT {name}_sidecar.emit_event('{type}', KEY, JSON)"""


def server(name: str, address: str) -> dict[str, object]:
    """The template's answers from the application's URL, without its password. Raises `StackError`."""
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
    tls = parse_qs(url.query).get("sslmode", [""])[-1].startswith(("require", "verify"))
    return {"hosts": f"{host}:{port}", "database": database, "role": role, "tls": tls}


def _events(text: str) -> dict[str, str]:
    """The types, by the names of their classes."""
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
        answers.refuse_name(name)
        events = _events(arguments.emits)
        given = {"name": name, "emits": events, "port_offset": answers.free_ports(), **server(name, arguments.database)}
        write = partial(template.fill, source=TEMPLATE, answers=given)
        commands.add(name, write, dry_run=arguments.dry_run, page="sidecars")
    except StackError as error:
        sys.exit(str(error))
    if not arguments.dry_run:
        print(NEXT.format(name=name, type=next(iter(events.values()))))


if __name__ == "__main__":
    main()
