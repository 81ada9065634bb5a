"""Check the layers of the chassis and of the tools, and that neither refers to the shop. Exit status 1 if not."""

import sys

from quicksand.base import output
from quicksand.base.checkout import KIT
from quicksand.base.parser import Parser
from repo_tools.structure import chassis, kit, layers


def main() -> None:
    parser = Parser(prog="python -m repo_tools.structure", description=__doc__)
    parser.add_argument("paths", nargs="*", metavar="PATH", help="list the violations of paths that contain this")
    paths = parser.parse_args().paths
    broken = [*chassis.violations(), *kit.violations(KIT)]
    if paths:
        broken = [each for each in broken if any(path in each for path in paths)]
    else:
        print("\n".join(layers.summary()))
    broken += layers.broken()
    print("\n".join(broken) or "no violations")
    sys.exit(bool(broken))


if __name__ == "__main__":
    with output.may_close():
        main()
