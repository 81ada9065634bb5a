"""Everything that is generated from what is declared here."""

from pathlib import Path

from jinja2 import Template

from quicksand.observe import runbooks, slos
from quicksand.observe.boards import BOARDS
from quicksand.observe.boards.kit import render
from quicksand.observe.declared import FOREIGN, declared

PATTERNS = ["grafana/dashboards/*.json"]
METRICS = Path(__file__).with_name("metrics.md.jinja")


def files() -> dict[str, str]:
    """Each file by its path below the repository."""
    page = Template(METRICS.read_text(), trim_blocks=True, keep_trailing_newline=True)
    return {
        "docs/metrics.md": page.render(ours=declared(), foreign=FOREIGN),
        "infra/prometheus/rules/runbooks.html": runbooks.page(),
        **{f"infra/prometheus/rules/{name}.yml": text for name, text in slos.files().items()},
        **{f"grafana/dashboards/{board.uid}.json": render(board) for board in BOARDS},
    }
