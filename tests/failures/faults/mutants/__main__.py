"""The services with promises broken: `python -m faults.mutants <mutant> <service>`; `victims` are many at once.

They are put over the chassis and the service from outside, before the service is put together.
"""

import argparse

from chassis.__main__ import serve
from faults.mutants import catalogue, processes

VICTIMS = "victims"


def main() -> None:
    """Break what is to be broken, then serve."""
    parser = argparse.ArgumentParser(prog="python -m faults.mutants", description=__doc__)
    parser.add_argument("mutant", choices=[*processes.MUTANTS, VICTIMS])
    parser.add_argument("service")
    arguments = parser.parse_args()
    if arguments.mutant == VICTIMS:
        catalogue.install(arguments.service)
    else:
        processes.MUTANTS[arguments.mutant]()
    serve(arguments.service)


if __name__ == "__main__":
    main()
