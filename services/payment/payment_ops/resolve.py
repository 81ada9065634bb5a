"""`quicksand resolve-refund`: runs `python -m payment.resolve` with the settings of the running payment service."""

from payment import resolve
from quicksand.clients.command import Parser
from quicksand.ops.as_service import run_as


def main() -> None:
    parser = Parser(prog="quicksand resolve-refund", description=resolve.__doc__)
    resolve.add_arguments(parser)
    parser.parse_args()  # handle --help and usage errors here, so that they work without a running stack
    run_as("payment", resolve.__name__, "resolve-refund")


if __name__ == "__main__":
    main()
