"""Check the layers of the chassis and of the tools, and that neither refers to the shop. Exit status 1 if not."""

import sys
from collections import Counter, defaultdict

from quicksand.base import output
from quicksand.base.checkout import KIT
from quicksand.base.parser import Parser
from quicksand.dev.structure import chassis, kit


def main() -> None:
    parser = Parser(prog="python -m quicksand.dev.structure", description=__doc__)
    parser.add_argument("paths", nargs="*", metavar="PATH", help="list the violations of paths that contain this")
    paths = parser.parse_args().paths
    structure = chassis.Structure.read()
    broken = [each for each in structure.broken() if not paths or any(path in each for path in paths)]
    found = list(kit.violations(KIT))
    if paths:
        broken += [str(each) for each in sorted(found) if any(path in each.file.as_posix() for path in paths)]
    else:
        print(structure.summary())
        broken += _counted(found)
    print("\n".join(broken) or "no violations")
    sys.exit(bool(broken))


def _counted(found: list[kit.Violation]) -> list[str]:
    """Return one line for each package or folder, with its number of violations of each rule."""
    areas: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for each in found:
        areas[each.area][each.rule] += 1
    return [
        f"{area}: {', '.join(f'{count} {rule}' for rule, count in rules.items())}"
        for area, rules in sorted(areas.items())
    ]


if __name__ == "__main__":
    with output.may_close():
        main()
