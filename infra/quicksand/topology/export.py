"""Exports all definitions as one document, which the administrator of an external broker imports."""

import os
import sys

from quicksand.topology.apply import USER
from quicksand.topology.environment import read_secret, secret, secrets_directory
from quicksand.topology.files import Definitions, dump_definitions, renamed, users_of, vhosts_of
from quicksand.topology.users import user


def run(definitions: Definitions, vhosts: str) -> int:
    """Print the definitions with their users. The topology job's user is omitted, to avoid adding an administrator."""
    ours = renamed(definitions, names(vhosts, vhosts_of(definitions)))
    ours["permissions"] = [row for row in ours["permissions"] if row["user"] != USER]
    users = [user(name, _password(name), os.urandom(4)) for name in users_of(ours) if name != USER]
    sys.stdout.write(dump_definitions({"users": users, **ours}))
    return 0


def names(vhosts: str, known: list[str]) -> dict[str, str]:
    """Map each vhost to its name on the external broker, given `ours=theirs,..`. Raises `SystemExit` if invalid."""
    found = {vhost: vhost for vhost in known}
    for pair in vhosts.split(",") if vhosts else ():
        ours, _, theirs = map(str.strip, pair.partition("="))
        if ours not in known or not theirs:
            raise SystemExit(f"--vhosts has '{pair}': write ours=theirs, where ours is one of {', '.join(known)}")
        found[ours] = theirs
    if len({*found.values()}) < len(found):
        raise SystemExit("--vhosts gives two vhosts one name: give each its own, as their queues have the same names")
    return found


def _password(name: str) -> str:
    """Read a user's password from the stack's secrets directory, or else from the job's mounted secrets."""
    file = secrets_directory() / "rabbitmq" / name
    return read_secret(file) if file.exists() else secret(name)
