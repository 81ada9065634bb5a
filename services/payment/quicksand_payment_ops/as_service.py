"""`quicksand resolve-refund` and `name-card-owner`: run the engine's command with the running service's settings."""

import sys

from quicksand.clients.command import Parser
from quicksand.ops.as_service import run_as
from quicksand_payment.commands import COMMANDS
from quicksand_payment_ops import service


def main() -> None:
    name, *arguments = sys.argv[1:]
    parser = Parser(prog=f"quicksand {name}", description=COMMANDS[name].__doc__)
    COMMANDS[name].add_arguments(parser)
    parser.parse_args(arguments)  # handle --help and usage errors here, so that they work without a running stack
    run_as(service.name(), module=service.name())


if __name__ == "__main__":
    main()
