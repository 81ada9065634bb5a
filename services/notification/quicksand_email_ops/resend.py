"""`quicksand resend`: runs `python -m SERVICE resend` with the settings of the running service."""

import sys

from quicksand.base.services import user_of
from quicksand.clients.command import Parser
from quicksand.ops.as_service import run_as
from quicksand_email import resend


def main() -> None:
    parser = Parser(prog="quicksand resend", description=resend.__doc__)
    resend.parse_arguments(parser)  # handle --help and usage errors here, so that they work without a running stack
    service = user_of("quicksand_email").name
    sys.argv.insert(1, "resend")
    run_as(service, service)


if __name__ == "__main__":
    main()
