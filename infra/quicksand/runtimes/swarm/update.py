"""`quicksand swarm update SERVICE IMAGE`: a rolling update of one service in the lab (the local test cluster)."""

import sys

from quicksand.base.parser import Parser
from quicksand.runtimes.swarm.stack import SwarmStack
from quicksand.stack import StackError, remembered


def main() -> None:
    parser = Parser(prog="quicksand swarm update", description="A rolling update of one service.")
    parser.add_argument("service", help="its name, as in services/")
    parser.add_argument("image", help="an image in this host's Docker engine")
    parser.add_argument("--stack", default=remembered.name_or_default(), help="stack name (env STACK)")
    arguments = parser.parse_args()
    try:
        SwarmStack(arguments.stack).update(arguments.service, arguments.image)
    except StackError as error:
        sys.exit(str(error))
    print(f"all instances of {arguments.service} have the image {arguments.image}")


if __name__ == "__main__":
    main()
