"""Print the HTML report of a load test or a drill: quicksand report > report.html"""

from quicksand.base.parser import EXIT_CANNOT_RUN, Parser
from quicksand.load.runs import RUNS


def main() -> None:
    parser = Parser(prog="quicksand report", description=__doc__)
    parser.add_argument("run", nargs="?", help="run name (default: the latest)")
    run = parser.parse_args().run
    pages = [page for page in RUNS.glob("*/report.html") if not run or page.parent.match(run)]
    if not pages:
        parser.exit(EXIT_CANNOT_RUN, f"there is no report{f' of {run}' if run else ''} yet: load makes one\n")
    print(max(pages, key=lambda page: page.stat().st_mtime).read_text())


if __name__ == "__main__":
    main()
