"""`python -m quicksand.observe.preview`: draw the dashboards without Grafana, one HTML page and a PNG for each."""

import os
import sys
from pathlib import Path

from quicksand import runtime
from quicksand.checkout import CHECKOUT
from quicksand.cli.parser import Parser
from quicksand.observe.preview import boards, draw_all
from quicksand.observe.prometheus import Prometheus
from quicksand.stack import StackError


def main() -> None:
    """Exit status 1 where a panel is empty, 2 where it could not be drawn."""
    parser = Parser(prog="python -m quicksand.observe.preview", description=__doc__)
    parser.add_argument("--prometheus", metavar="URL", help="(env PROMETHEUS_URL, or the stack named by STACK)")
    parser.add_argument("--minutes", type=float, default=15, help="how far back (15)")
    parser.add_argument(
        "--out", type=Path, default=CHECKOUT / "grafana" / "preview", help="a directory (grafana/preview)"
    )
    arguments = parser.parse_args()
    try:
        url = arguments.prometheus or os.environ.get("PROMETHEUS_URL") or runtime.running().url("prometheus")
        empty = draw_all(Prometheus(url), arguments.minutes, arguments.out)
    except StackError as error:
        print(error, file=sys.stderr)
        sys.exit(2)
    print(f"{arguments.out / 'index.html'}: {len(boards())} dashboards, the last {arguments.minutes:g} minutes")
    for title in empty:
        print(f"empty: {title}", file=sys.stderr)
    sys.exit(1 if empty else 0)


if __name__ == "__main__":
    main()
