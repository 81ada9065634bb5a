"""`quicksand resend`: runs `python -m notification.resend` with the settings of the running notification service."""

from notification import resend
from quicksand.clients.command import Parser
from quicksand.ops.as_service import run_as


def main() -> None:
    parser = Parser(prog="quicksand resend", description=resend.__doc__)
    resend.parse_arguments(parser)  # handle --help and usage errors here, so that they work without a running stack
    run_as("notification", resend.__name__, "resend")


if __name__ == "__main__":
    main()
