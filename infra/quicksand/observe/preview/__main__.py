"""`quicksand dashboards`: draw the dashboards without Grafana, one HTML page and a PNG for each."""

import os
import sys
from pathlib import Path

from chassis import durations
from quicksand import runtimes
from quicksand.base.checkout import CHECKOUT
from quicksand.base.parser import Parser
from quicksand.clients.prometheus import Prometheus
from quicksand.observe.preview import boards, draw_all, needs
from quicksand.stack import StackError


def main() -> None:
    """Run the command. Exits 1 if a panel that should have data is empty, and 2 if drawing fails."""
    parser = Parser(prog="quicksand dashboards", description=__doc__)
    parser.add_argument("--prometheus", metavar="URL", help="default: $PROMETHEUS_URL, or that of $STACK")
    parser.add_argument("--minutes", type=durations.positive_minutes, default=15, help="time range (15)")
    parser.add_argument(
        "--out", type=Path, default=CHECKOUT / "grafana" / "preview", help="a directory (grafana/preview)"
    )
    arguments = parser.parse_args()
    try:
        url = arguments.prometheus or os.environ.get("PROMETHEUS_URL") or runtimes.running().url("prometheus")
        empty = draw_all(Prometheus(url), arguments.minutes, arguments.out)
    except StackError as error:
        print(error, file=sys.stderr)
        sys.exit(2)
    print(f"{arguments.out / 'index.html'}: {len(boards())} dashboards, the last {arguments.minutes:g} minutes")
    by_design = needs()
    unexpected = [title for title in empty if title not in by_design]
    if len(unexpected) < len(empty):
        print(f"{len(empty) - len(unexpected)} panels have nothing to show yet, and say what they need")
    for title in unexpected:
        print(f"empty: {title}", file=sys.stderr)
    sys.exit(1 if unexpected else 0)


if __name__ == "__main__":
    main()
