"""Switches the Postgres primary over to its synchronous standby, through Patroni.

python -m quicksand.failover --node http://127.0.0.1:8008 --node http://127.0.0.1:8009 --password-file patroni

python -m quicksand.failover --hand-over    # on a node that is about to stop
"""

import argparse
import os
import sys
from functools import partial
from pathlib import Path

from quicksand.failover.handover import hand_over
from quicksand.failover.node import FailoverError, Node
from quicksand.failover.switch import switch_over

THIS_NODE = "http://127.0.0.1:8008"


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="python -m quicksand.failover", description="Switch over to the synchronous standby."
    )
    parser.add_argument("--node", action="append", metavar="URL", help="a node's Patroni; once per node")
    parser.add_argument("--password-file", type=Path, help="the password of the REST API (default: $SECRETS/patroni)")
    parser.add_argument(
        "--hand-over",
        action="store_true",
        help=f"only if the one --node (default: {THIS_NODE}) is the primary and has a synchronous standby",
    )
    arguments = parser.parse_args()
    if arguments.hand_over and len(arguments.node or ()) > 1:
        parser.error("--hand-over takes one --node: the one that is about to stop")
    if not arguments.hand_over and not arguments.node:
        parser.error("give --node once per node, or --hand-over")
    if arguments.password_file is None:
        if not (secrets := os.environ.get("SECRETS")):
            parser.error("give --password-file, or set SECRETS to the directory that has the file 'patroni'")
        arguments.password_file = Path(secrets, "patroni")
    return arguments


def main() -> None:
    arguments, report = _arguments(), partial(print, flush=True)
    nodes = [Node(url) for url in arguments.node or [THIS_NODE]]
    try:
        # Take the first line: during a rotation, old passwords follow it.
        password = arguments.password_file.read_text().strip().partition("\n")[0].strip()
        if arguments.hand_over:
            hand_over(nodes[0], password, report)
        else:
            switch_over(nodes, password, report)
    except OSError as error:
        sys.exit(f"cannot read {arguments.password_file}: {error.strerror}")
    except FailoverError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
