"""Renders a run's report.html from its files: the result first, then the key figures, charts and tables."""

import json
from pathlib import Path

from jinja2 import Environment, PackageLoader, StrictUndefined

from quicksand.load import results as figures
from quicksand.load.capacity import growth, per_saga
from quicksand.load.plan import Plan
from quicksand.load.report.charts import Charts
from quicksand.load.tables import of_runs
from quicksand.load.words import ONE, SUBJECTS
from quicksand.observe import plot
from quicksand.observe.preview.formatting import value


def write(directory: Path) -> Path:
    """Write report.html into the run's directory, and return its path."""
    results = figures.read(directory)
    template = environment().get_template("page.html")
    with of_runs(directory) as run:
        page = template.render(
            plan=Plan.read(directory / "plan.json"),
            manifest=json.loads((directory / "manifest.json").read_bytes()),
            results=results,
            verdict=results["verdict"],
            charts=Charts(directory, results, run),
            costs=per_saga(results),
            growth=growth(results),
            knee=figures.knee_in_words(results["steps"]),
        )
    file = directory / "report.html"
    file.write_text(page)
    return file


def environment() -> Environment:
    """Return the Jinja environment of the reports. It escapes output, and an undefined name is an error."""
    loader = Environment(loader=PackageLoader("quicksand.load.report"), autoescape=True, undefined=StrictUndefined)
    loader.globals.update(plot_style=plot.STYLE, subjects=SUBJECTS, one=ONE)
    loader.filters["ms"] = lambda seconds: "-" if seconds is None else value(seconds, "s")
    loader.filters["share"] = lambda value: f"{value:.2%}"
    loader.filters["json"] = lambda value: json.dumps(value, indent=1)
    return loader
