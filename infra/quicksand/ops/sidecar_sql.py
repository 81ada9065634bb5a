"""Print the script for psql that creates a sidecar's roles and schema in its application's database.

Run it on this host, as an administrator of that server: it reads the passwords from the stack's files.
"""

import importlib
from collections.abc import Mapping
from pathlib import Path

from pydantic import SecretStr

from chassis.check import psql, sidecar
from chassis.data import DatabaseSettings
from quicksand.base import own_servers, passwords
from quicksand.base.errors import StackError
from quicksand.base.services import ADDRESSES, HOSTS, SIDECARS
from quicksand.clients.command import Parser, sentences
from quicksand.runtimes import select
from quicksand.stack import remembered


def application_role(name: str, variables: Mapping[str, str]) -> str:
    default: str = importlib.import_module(f"{name}.settings").Settings.model_fields["application_role"].default
    return variables.get("QS_APPLICATION_ROLE", default)


def script(name: str, secrets: Path, variables: Mapping[str, str]) -> str:
    """`variables` are the sidecar's."""
    settings = DatabaseSettings(
        hosts=variables["QS_DATABASE_HOSTS"],
        name=variables.get("QS_DATABASE_NAME", SIDECARS[name].database),
        user=f"{name}_app",
        password=SecretStr(""),
        extensions=",".join(SIDECARS[name].extensions),
    )
    head = [r"\set ON_ERROR_STOP on", r"\set QUIET on", rf"\setenv SECRETS {psql.text(str(secrets))}"]
    return "\n".join([*head, *sidecar.script(name, settings, application_role(name, variables))])


def refuse_public_password(password: str, hosts: str) -> None:
    """Raises `StackError` unless the server is on this host: every clone could log in, and take the events."""
    is_local = all(node.strip().rpartition(":")[0] in HOSTS.values() for node in hosts.split(","))
    if password.startswith("dev-only-") and not is_local:
        raise StackError(f"{hosts} would get the repository's public passwords: set SECRETS, see quicksand secrets")


def _secrets(runtime: str, name: str) -> Path:
    """A native stack would generate its passwords only at its first start, which needs the roles."""
    if runtime == "compose":
        return select.implementation(runtime)(name).secrets
    if runtime != "native":
        raise StackError(f"a sidecar does not run with RUNTIME={runtime}: use native or compose")
    from quicksand.runtimes.native import NativeStack  # noqa: PLC0415  it needs Linux
    from quicksand.runtimes.native.passwords import generate  # noqa: PLC0415  likewise

    layout = NativeStack(name).layout
    layout.refuse_foreign()
    generate(layout)
    return layout.secrets


def main() -> None:
    parser = Parser(prog="quicksand sidecar-sql", description=__doc__)
    parser.add_argument("service")
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    arguments = parser.parse_args()
    if (name := arguments.service) not in SIDECARS:
        advice = f"choose one of {', '.join(SIDECARS)}" if SIDECARS else "create one with quicksand new-sidecar"
        parser.error(f"there is no sidecar '{name}': {advice}")
    with sentences():
        stack = arguments.stack or remembered.name_or_default()
        runtime, _ = select.for_up(stack)
        secrets, variables = _secrets(runtime, stack), SIDECARS[name].variables(runtime, **ADDRESSES)
        if own_servers.in_use():
            variables |= own_servers.variables(name)
        refuse_public_password(passwords.read(secrets, f"{name}_app"), variables["QS_DATABASE_HOSTS"])
        print(script(name, secrets, variables))


if __name__ == "__main__":
    main()
