"""The command line of a service that uses this engine."""

import sys
from importlib import import_module

from quicksand_email import resend


def main(service: str) -> None:
    """Run the service, or with the argument `resend` that command. Call it in the service's `__main__.py`."""
    match sys.argv[1:]:
        case []:
            import_module(f"{service}.app").service.run()
        case ["resend", *arguments]:
            resend.main(service, arguments)
        case _:
            raise SystemExit(f"usage: python -m {service} [resend ..]")
