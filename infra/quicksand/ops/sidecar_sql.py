"""Print the script for psql that creates a sidecar's roles and schema in its application's database.

Run it on this host, as an administrator of that server: it reads the passwords from the stack's files.
"""

import importlib
import os
from collections.abc import Mapping
from pathlib import Path

from pydantic import SecretStr

from chassis.check import psql, sidecar
from chassis.data import DatabaseSettings
from quicksand.base import own_servers, passwords
from quicksand.base.errors import StackError
from quicksand.base.services import ADDRESSES, HOSTS, SIDECARS, TLS_FILES
from quicksand.clients.command import Parser, sentences
from quicksand.runtimes import select
from quicksand.runtimes.docker import preflight
from quicksand.stack import remembered
lazy from quicksand.runtimes.native import NativeStack  # it needs Linux
lazy from quicksand.runtimes.native.passwords import generate  # it needs Linux


def declared(name: str, runtime: str) -> dict[str, str]:
    """Return the sidecar's settings that may differ between environments, from its manifest and its `Settings`."""
    fields = importlib.import_module(f"{name}.settings").Settings.model_fields
    database, role = fields["database"].default, fields["application_role"]
    defaults: dict[str, str] = {
        "QS_DATABASE_HOSTS": "",
        "QS_DATABASE_NAME": getattr(database, "name", SIDECARS[name].database),
        "QS_DATABASE_OWNER": getattr(database, "owner", "") or f"{name}_owner",
        "QS_DATABASE_USER": getattr(database, "user", f"{name}_app"),
        "QS_APPLICATION_ROLE": "" if role.is_required() else role.default,
        "QS_DATABASE_TLS": str(getattr(database, "tls", False)).lower(),
        **{each: getattr(database, each.removeprefix("QS_DATABASE_").lower(), "") for each in TLS_FILES},
    }
    manifest = SIDECARS[name].variables(runtime, **ADDRESSES)
    return {setting: manifest.get(setting, default) for setting, default in defaults.items()}


def script(name: str, secrets: Path, variables: Mapping[str, str], stack: str = "", *, take_over: bool = False) -> str:
    """Return the psql script. `variables` are the sidecar's environment, and `stack` is the name of its stack."""
    variables = {**declared(name, "native"), **variables}
    settings = DatabaseSettings(
        hosts=variables["QS_DATABASE_HOSTS"],
        name=variables["QS_DATABASE_NAME"],
        user=variables["QS_DATABASE_USER"],
        owner=variables["QS_DATABASE_OWNER"],
        password=SecretStr(""),
        extensions=",".join(SIDECARS[name].extensions),
    )
    head = [r"\set ON_ERROR_STOP on", r"\set QUIET on", rf"\setenv SECRETS {psql.text(str(secrets))}"]
    body = sidecar.script(name, settings, variables["QS_APPLICATION_ROLE"], stack=stack, take_over=take_over)
    return "\n".join([*head, *body])


def reject_public_password(password: str, hosts: str) -> None:
    """Raise `StackError` if a remote server would get a development password: those passwords are public."""
    is_local = all(node.strip().rpartition(":")[0] in HOSTS.values() for node in hosts.split(","))
    if password.startswith("dev-only-") and not is_local:
        raise StackError(f"{hosts} would get the repository's public passwords: set SECRETS, see quicksand secrets")


def _secrets(runtime: str, name: str) -> Path:
    """Return the directory of the stack's secrets.

    A native stack's secrets are generated here, because the sidecar's roles must exist before the stack first starts.
    """
    if runtime == "kubernetes" and os.environ.get("SECRETS"):  # installed with Helm, so no cluster is configured
        return preflight.secrets_directory().resolve()
    if runtime in {"compose", "kubernetes"}:
        return select.implementation(runtime)(name).secrets
    if runtime != "native":
        raise StackError(f"a sidecar does not run with RUNTIME={runtime}: use native, compose or kubernetes")
    layout = NativeStack(name).layout
    layout.require_stack_directory()
    generate(layout)
    return layout.secrets


def main() -> None:
    parser = Parser(prog="quicksand sidecar-sql", description=__doc__)
    parser.add_argument("service")
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    parser.add_argument("--take-over", action="store_true", help="take the roles from another database or stack")
    arguments = parser.parse_args()
    if (name := arguments.service) not in SIDECARS:
        advice = f"choose one of {', '.join(SIDECARS)}" if SIDECARS else "create one with quicksand new-sidecar"
        parser.error(f"there is no sidecar '{name}': {advice}")
    with sentences():
        stack = arguments.stack or remembered.name_or_default()
        runtime, _ = select.for_up(stack)
        secrets, variables = _secrets(runtime, stack), declared(name, runtime)
        variables |= own_servers.variables(name) if own_servers.in_use() else SIDECARS[name].passed(runtime)
        reject_public_password(passwords.read(secrets, f"{name}_app"), variables["QS_DATABASE_HOSTS"])
        print(script(name, secrets, variables, stack, take_over=arguments.take_over))


if __name__ == "__main__":
    main()
