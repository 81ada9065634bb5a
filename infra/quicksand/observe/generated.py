"""The files that `quicksand generate` derives from the declared dashboards, SLOs, alerts and runbooks."""

from quicksand.metrics.declared import declared
from quicksand.observe import alerts, runbooks, slos
from quicksand.observe.boards import boards
from quicksand.observe.boards.grafana import render

PATTERNS = ["grafana/dashboards/*.json"]


def files() -> dict[str, str]:
    """Return each file's text by its path in the repository. Raises `StackError` for a wrong declaration."""
    slos.check(slos.OBJECTIVES, declared())
    return rendered()


def rendered() -> dict[str, str]:
    """Return the same files as `files`, but skip the check of the SLOs, because that check imports the services."""
    return {
        "infra/prometheus/rules/runbooks.html": runbooks.page(),
        "infra/prometheus/rules/services.yml": alerts.services_file(),
        **{f"infra/prometheus/rules/{name}.yml": text for name, text in slos.files().items()},
        **{f"grafana/dashboards/{board.uid}.json": render(board) for board in boards()},
    }
