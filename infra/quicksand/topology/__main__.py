"""`python -m quicksand.topology users|apply|definitions`: print the broker's definitions, or apply them to it."""

import argparse
import json
import os
from pathlib import Path

from chassis import durations
from chassis.runtime import crash_points
from quicksand.topology import apply, export, users
from quicksand.topology.files import read_definitions

USERS = "Print users, vhosts and permissions, for the broker to load when it boots."
APPLY = "Apply definitions.json to the broker, then exit 1 and name what differs."
DEFINITIONS = "Print everything, with the users, for the administrator of another broker to import."


def main() -> int:
    parser = argparse.ArgumentParser(
        prog="python -m quicksand.topology", description="The messaging topology of the services."
    )
    commands = parser.add_subparsers(dest="command", required=True, metavar="command")
    commands.add_parser("users", help=USERS, description=USERS)
    exporting = commands.add_parser("definitions", help=DEFINITIONS, description=DEFINITIONS)
    exporting.add_argument("--vhosts", default="", metavar="OURS=THEIRS,..", help="as QS_BROKER_VHOSTS of the services")
    applying = commands.add_parser("apply", help=APPLY, description=APPLY)
    applying.add_argument("--check", action="store_true", help="change nothing, only compare")
    applying.add_argument(
        "--wait-seconds", type=durations.seconds, default=60.0, help="timeout for the broker's startup"
    )
    applying.add_argument("--brokers", type=int, default=1, help="members of the cluster, each with all queues")
    applying.add_argument("--users", type=Path, metavar="FILE", help="new users to import into a running broker")
    applying.add_argument(
        "--while-serving", action="store_true", help="skip the permissions of users that the broker lacks"
    )
    options = parser.parse_args()
    try:
        crash_points.arm(os.environ.get("FAULT"))
    except ValueError as error:
        raise SystemExit(f"FAULT: {error}") from None
    definitions = read_definitions()
    if options.command == "users":
        return users.run(definitions)
    if options.command == "definitions":
        return export.run(definitions, options.vhosts)
    rendered = json.loads(options.users.read_bytes())["users"] if options.users else []
    return apply.run(
        definitions,
        change=not options.check,
        wait_seconds=options.wait_seconds,
        brokers=options.brokers,
        rendered=rendered,
        while_serving=options.while_serving,
    )


if __name__ == "__main__":
    raise SystemExit(main())
