"""Everything that is generated from what is declared here."""

from quicksand.observe import runbooks, slos
from quicksand.observe.boards import boards
from quicksand.observe.boards.kit import render

PATTERNS = ["grafana/dashboards/*.json"]


def files() -> dict[str, str]:
    """Each file by its path below the repository."""
    return {
        "infra/prometheus/rules/runbooks.html": runbooks.page(),
        **{f"infra/prometheus/rules/{name}.yml": text for name, text in slos.files().items()},
        **{f"grafana/dashboards/{board.uid}.json": render(board) for board in boards()},
    }
