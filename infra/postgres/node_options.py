"""`node_options.py FILE`: writes the part of Patroni's configuration that follows from the node's optional variables.

POSTGRES_CLIENTS                comma-separated CIDRs, or `all`. These clients get the access that pg_hba.conf gives to
                                `samenet`, which on Kubernetes covers at most the pods of one host.
POSTGRES_BOOTSTRAP_ON_PROMOTE   if 1, Patroni calls on-promote.sh when Postgres starts or changes its role.

Exits with an error message if a value is malformed.
"""

import json
import os
import re
import shlex
import sys
from ipaddress import ip_network
from pathlib import Path

HERE = Path(__file__).absolute().parent
SAMENET = re.compile(r"^(host\w*[ \t]+\S+[ \t]+\S+[ \t]+)samenet([ \t].*)$", re.MULTILINE)
CIDR = re.compile(r"[0-9a-fA-F.:]+/\d+")


def address(entry: str) -> str:
    """Validate an entry of POSTGRES_CLIENTS, and return it as an address for pg_hba.conf."""
    if entry == "all":
        return entry
    try:
        if CIDR.fullmatch(entry):
            return str(ip_network(entry))
    except ValueError:
        pass
    sys.exit(
        f"POSTGRES_CLIENTS has {entry!r}, which is not a network: give CIDRs such as 10.244.0.0/16,fd00::/8, or all"
    )


def with_networks(hba: str, addresses: list[str]) -> str:
    """Return the text of a pg_hba.conf, with a copy of each `samenet` line for each address."""
    return SAMENET.sub(lambda line: "\n".join(f"{line[1]}{each}{line[2]}" for each in ("samenet", *addresses)), hba)


def main(file: Path) -> None:
    postgresql: dict[str, dict[str, str]] = {}
    if clients := os.environ.get("POSTGRES_CLIENTS"):
        addresses = [address(entry.strip()) for entry in clients.split(",")]
        hba = file.with_name("pg_hba.conf")
        hba.write_text(with_networks((HERE / "pg_hba.conf").read_text(), addresses))
        postgresql["parameters"] = {"hba_file": str(hba)}
    if (on_promote := os.environ.get("POSTGRES_BOOTSTRAP_ON_PROMOTE")) == "1":
        callback = shlex.join(["/bin/sh", str(HERE / "on-promote.sh")])
        postgresql["callbacks"] = {"on_start": callback, "on_role_change": callback}
    elif on_promote not in {None, "", "0"}:
        sys.exit(f"POSTGRES_BOOTSTRAP_ON_PROMOTE is {on_promote!r}: set it to 1 or 0")
    file.write_text(json.dumps({"postgresql": postgresql}))  # JSON is YAML


if __name__ == "__main__":
    main(Path(sys.argv[1]))
