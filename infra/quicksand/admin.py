"""`python -m quicksand.admin SERVER WORD..`: a server's own client, as its administrator, on every runtime.

SERVER is `primary`, `standby` or a Postgres node's name for psql, `rabbitmq` for rabbitmqctl, or `redis` for redis-cli.
The words are the client's: python -m quicksand.admin primary -d orders -c 'SELECT count(*) FROM orders'
"""

import argparse
import sys

from quicksand import runtime
from quicksand.cli.parser import Parser
from quicksand.errors import StackError


def main() -> None:
    """Exit status 1 where the client fails, with its last words."""
    parser = Parser(
        prog="python -m quicksand.admin", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--stack", help="its name (env STACK; or the last one that this clone has started)")
    parser.add_argument("server")
    parser.add_argument("words", nargs=argparse.REMAINDER)
    arguments = parser.parse_args()
    if not arguments.words:
        parser.error("the client is not interactive: say what it shall do, as in: primary -c 'SELECT 1'")
    try:
        stack = runtime.running(arguments.stack)
        server = arguments.server
        if server in ("primary", "standby"):
            server = stack.nodes[server == "standby"]
        print(stack.control(server, *arguments.words).rstrip())
    except StackError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
