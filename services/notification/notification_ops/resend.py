"""`quicksand resend`: the notification service's command, with the settings that it has in the running stack."""

from notification import resend
from quicksand.clients.command import Parser
from quicksand.ops.as_service import run_as


def main() -> None:
    parser = Parser(prog="quicksand resend", description=resend.__doc__)
    resend.add_arguments(parser)
    parser.parse_args()  # the help and a mistake need no stack
    run_as("notification", resend.__name__, "resend")


if __name__ == "__main__":
    main()
