"""`python -m payment`: run the service. With `settle <day>`, settle that day instead."""

import sys

if __name__ == "__main__":
    if len(sys.argv) > 1:
        from payment.settlement import command

        command.main()
    else:
        from chassis.__main__ import serve

        serve("payment")
