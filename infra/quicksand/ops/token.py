"""`quicksand token me --scope admin`: print a bearer token, for curl or another HTTP client."""

import json
import sys
from argparse import ArgumentTypeError

from chassis import durations
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.base.tokens import LIFETIME_SECONDS
from quicksand.clients.tokens import Tokens


def main() -> None:
    parser = Parser(prog="quicksand token", description=__doc__)
    parser.add_argument("subject", help="the caller, such as a customer")
    parser.add_argument("--scope", default="", help="the token's scopes with blanks between them, such as admin")
    parser.add_argument(
        "--claim",
        type=claim,
        action="append",
        default=[],
        metavar="NAME=VALUE",
        help="a further claim; NAME:=JSON for a value that is no string; repeatable",
    )
    parser.add_argument(
        "--seconds", type=durations.seconds, default=LIFETIME_SECONDS, help=f"lifetime ({LIFETIME_SECONDS})"
    )
    parser.add_argument("--stack", help="stack name (default: $STACK; or a key file in $TOKEN_SIGNING_KEY)")
    arguments = parser.parse_args()
    try:
        tokens = Tokens.load(arguments.stack)
    except StackError as error:
        sys.exit(str(error))
    claims = {"sub": arguments.subject, **({"scope": arguments.scope} if arguments.scope else {})}
    try:
        print(tokens.sign(claims | dict(arguments.claim), arguments.seconds))
    except TypeError as error:  # PyJWT checks the types of registered claims
        parser.error(f"--claim: {error}")


def claim(argument: str) -> tuple[str, object]:
    """Parse `NAME=TEXT` or `NAME:=JSON`, which is HTTPie's notation, into a name and a value."""
    name, equals, value = argument.partition("=")
    if not (equals and name.removesuffix(":")):
        raise ArgumentTypeError(f"'{argument}' is no claim: write NAME=VALUE, as in org=acme")
    try:
        return (name[:-1], json.loads(value)) if name.endswith(":") else (name, value)
    except ValueError:
        raise ArgumentTypeError(f"'{value}' is not JSON: for a string, write {name[:-1]}={value}") from None


if __name__ == "__main__":
    main()
