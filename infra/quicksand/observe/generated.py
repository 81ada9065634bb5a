"""Everything that is generated from what is declared here."""

from quicksand.metrics.declared import declared
from quicksand.observe import alerts, runbooks, slos
from quicksand.observe.boards import boards
from quicksand.observe.boards.grafana import render

PATTERNS = ["grafana/dashboards/*.json"]


def files() -> dict[str, str]:
    """Each file by its path below the repository. Raises `StackError` for a wrong declaration."""
    slos.check(slos.OBJECTIVES, declared())
    return rendered()


def rendered() -> dict[str, str]:
    """As `files`, without the check that imports the services."""
    return {
        "infra/prometheus/rules/runbooks.html": runbooks.page(),
        "infra/prometheus/rules/services.yml": alerts.services_file(),
        **{f"infra/prometheus/rules/{name}.yml": text for name, text in slos.files().items()},
        **{f"grafana/dashboards/{board.uid}.json": render(board) for board in boards()},
    }
