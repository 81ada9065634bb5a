"""`quicksand token me --scope admin`: a bearer token, for curl and the like."""

import sys

from chassis import durations
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.clients.tokens import LIFETIME_SECONDS, Tokens


def main() -> None:
    parser = Parser(prog="quicksand token", description=__doc__)
    parser.add_argument("subject", help="the caller, such as a customer")
    parser.add_argument("--scope", default="", help="the token's scope, such as admin")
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
    print(tokens.sign(claims, arguments.seconds))


if __name__ == "__main__":
    main()
