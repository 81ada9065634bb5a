"""`python -m quicksand.swarm.update order IMAGE`: another image for one service of the lab's stack."""

import sys

from quicksand.cli.parser import Parser
from quicksand.stack import StackError, remembered
from quicksand.swarm.stack import Stack


def main() -> None:
    """Exit status 1, and a sentence, where Swarm went back to the image before."""
    parser = Parser(prog="python -m quicksand.swarm.update", description="Replace a service's instances one by one.")
    parser.add_argument("service", help="such as order")
    parser.add_argument("image", help="one that this machine's engine has")
    parser.add_argument("--stack", default=remembered.name_or_default(), help="its name (env STACK)")
    arguments = parser.parse_args()
    try:
        Stack(arguments.stack).update(arguments.service, arguments.image)
    except StackError as error:
        sys.exit(str(error))
    print(f"all instances of {arguments.service} have the image {arguments.image}")


if __name__ == "__main__":
    main()
