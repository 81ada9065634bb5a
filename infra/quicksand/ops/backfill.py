"""Runs the chassis' `backfill` command with a subscriber's settings, and with access to the publishers' databases."""

from functools import partial

from chassis.backfill import access
from chassis.backfill.options import ABOUT, add_arguments
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.base.services import SERVICES
from quicksand.clients.broker import subscriptions
from quicksand.ops.as_service import output_as, run_as


def main() -> None:
    parser = Parser(prog="python -m quicksand.ops.backfill", description=ABOUT)
    add_arguments(parser)
    arguments = parser.parse_args()
    variables = dict if arguments.pause or arguments.cancel else partial(_publishers, arguments.service)
    run_as(arguments.service, "chassis.backfill", "backfill", more_variables=variables)


def _publishers(subscriber: str) -> dict[str, str]:
    """Return the environment variable with the database access of each service that the subscriber consumes from."""
    subscribers = subscriptions()
    publishers = [name for name in SERVICES if any(subscriber in names for names in subscribers[name].values())]
    if not publishers:
        raise StackError(f"{subscriber} consumes no event of this project's services, so there is nothing to backfill")
    return {access.VARIABLE: "\n".join(output_as(name, access.__name__, name).splitlines()[-1] for name in publishers)}


if __name__ == "__main__":
    main()
