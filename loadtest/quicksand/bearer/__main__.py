"""`python -m quicksand.bearer me --scope admin`: a bearer token, for curl and the like."""

import sys

from quicksand.bearer.tokens import LIFETIME_SECONDS, Tokens
from quicksand.cli.parser import Parser
from quicksand.errors import StackError


def main() -> None:
    parser = Parser(prog="python -m quicksand.bearer", description=__doc__)
    parser.add_argument("subject", help="who is asking: the customer")
    parser.add_argument("--scope", default="", help="what they may do besides: admin")
    parser.add_argument("--seconds", type=float, default=LIFETIME_SECONDS, help=f"how long ({LIFETIME_SECONDS})")
    parser.add_argument("--stack", help="a stack's name (env STACK; or a key's file in env TOKEN_SIGNING_KEY)")
    arguments = parser.parse_args()
    try:
        tokens = Tokens.load(arguments.stack)
    except StackError as error:
        sys.exit(str(error))
    claims = {"sub": arguments.subject, **({"scope": arguments.scope} if arguments.scope else {})}
    print(tokens.sign(claims, arguments.seconds))


if __name__ == "__main__":
    main()
