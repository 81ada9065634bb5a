"""Commands for a stack on Kubernetes. See docs/how-to/kubernetes.md."""

import json
import sys
from pathlib import Path

from quicksand.base import home
from quicksand.base.parser import Parser
from quicksand.runtimes.docker.preflight import PRODUCTION
from quicksand.runtimes.kubernetes import forwarder, secret, target
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.stack import StackError, remembered


def main() -> None:
    parser = Parser(prog="quicksand kubernetes", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    text = "Print the chart's Secret, for kubectl apply --server-side -f -"
    printing = commands.add_parser("secret", help=text, description=text)
    printing.add_argument("directory", type=Path, help="as quicksand secrets makes it")
    printing.add_argument("--name", default=secret.NAME, help=f"the Secret's name (default: {secret.NAME})")
    text = "Close the ports on 127.0.0.1 that lead to the cluster. The next command opens them again."
    closing = commands.add_parser("disconnect", help=text, description=text)
    closing.add_argument("--stack", help="stack name (default: $STACK, or the last one started)")
    arguments = parser.parse_args()
    try:
        if arguments.command == "secret":
            data = secret.contents(home.expanded(arguments.directory), environment=PRODUCTION)
            print(json.dumps(secret.manifest(arguments.name, data), indent=2))
        else:
            found = target.find(arguments.stack or remembered.name_or_default())
            forwarder.stop(Cluster(found.context, found.namespace))
    except StackError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
