"""Generates the make targets, CI jobs and tables of docs/testing.md from tests/suites.toml.

The generated files are kept in git, because make and CI need them before Python is installed.
"""

import textwrap
from collections.abc import Iterable, Iterator

from repo_tools.repository.manifest import TIERS, Manifest, Suite, short_name
from repo_tools.repository.regions import fill

# The command that runs each tier (a cumulative group of suites).
COMMANDS = {"core": "make test", "ci": ".ci/run", "release": "make test-release", "all": "make test-all"}
MAKEFILE = "infra/make/suites.mk"
SHORT_MINUTES = 1  # suites this short share one CI job, because setting up a runner takes longer than they do


def files(manifest: Manifest) -> dict[str, str]:
    """Return the text of each file, by its path in the repository."""
    on_tag = [name for name, run in manifest.runs().items() if run.on_tag]
    regions: dict[str, dict[str, Iterable[str]]] = {
        ".ci/run": {"suites": _bash_arrays(manifest)},
        ".github/workflows/checks.yml": {"suites": _jobs(manifest, manifest.tier("ci"))},
        ".github/workflows/nightly.yml": {"suites": _nightly_jobs(manifest)},
        ".github/workflows/release.yml": {"suites": _jobs(manifest, on_tag)},
        "docs/testing.md": {"tiers": _tier_table(manifest), "suites": _suite_table(manifest)},
    }
    texts = {path: fill(path, lines) for path, lines in regions.items()}
    return texts | {MAKEFILE: "\n".join([*_make_targets(manifest), ""])}


def _make_targets(manifest: Manifest) -> Iterator[str]:
    yield "# Generated from tests/suites.toml by `make generate`: do not edit."
    yield "\n# Only what somebody types shortens a suite, and no variable that the shell exports for another program."
    yield "given = $(if $(filter command line,$(origin $2)),$(call option,$1,$2))"
    for name, suite in manifest.suites.items():
        command = f"tests/run {short_name(name)}"
        if suite.tier == "core":  # no prerequisite: it would fail where the suite falls back to the container `test`
            yield f"\n.PHONY: {name}\n{name}:  ## test {suite.about}"
            yield f"\t@$(call fallback,dev,test) infra/native/bootstrap dev && {command}"
        elif name.startswith("test"):
            yield f"\n.PHONY: {name}\n{name}: dev  # {suite.about}"
            yield f"\t@{command} $(call given,--length,LENGTH) $(call given,--tests,TESTS)"


def _bash_arrays(manifest: Manifest) -> Iterator[str]:
    runs = manifest.runs()
    arrays: dict[str, list[str]] = {tier: manifest.tier(tier) for tier in TIERS[1:]}
    arrays["as_user"] = [name for name, run in runs.items() if run.as_user]
    arrays["declare -A budget"] = [f"[{name}]={run.budget_minutes * 60:.0f}" for name, run in runs.items()]
    for name, words in arrays.items():
        yield from textwrap.wrap(f"{name}=({' '.join(words)})", 120, subsequent_indent="    ", break_on_hyphens=False)


def _jobs(manifest: Manifest, names: list[str]) -> list[str]:
    short = [name for name in names if manifest.runs()[name].budget_minutes <= SHORT_MINUTES]
    return [f"- {job}" for job in (" ".join(short), *(name for name in names if name not in short)) if job]


def _nightly_jobs(manifest: Manifest) -> list[str]:
    """Return the nightly jobs. All suites that measure coverage run in one job, because jobs share no files."""
    rest = [name for name in manifest.tier("all") if name not in manifest.tier("ci")]
    return ["- coverage", *(f"- {name}" for name in rest if not manifest.runs()[name].coverage)]


def _tier_table(manifest: Manifest) -> Iterator[str]:
    yield "\n| tier | command | suites | budget, minutes |\n|---|---|---:|---:|"
    for tier in TIERS:
        budgets = [manifest.runs()[name].budget_minutes for name in manifest.tier(tier)]
        yield f"| `{tier}` | `{COMMANDS[tier]}` | {len(budgets)} | {sum(budgets):.0f} |"
    yield ""


def _suite_table(manifest: Manifest) -> Iterator[str]:
    yield "\n| suite | folders | tier and minutes | needs | tests |\n|---|---|---|---|---|"
    for name, suite in manifest.suites.items():
        folders = ", ".join(f"`{folder.removeprefix('tests/')}`" for folder in suite.folders)
        yield f"| `{name}` | {folders} | {_budgets(suite)} | {', '.join(suite.needs)} | {suite.about} |"
    yield ""


def _budgets(suite: Suite) -> str:
    cells = []
    for length, run in suite.by_length().items():
        label = "" if not suite.lengths else f"**{length}**: " if length == suite.default else f"{length}: "
        cells.append(f"{label}{run.tier or 'by hand'} {'≈' * run.estimate}{run.budget_minutes:g}")
    return "<br>".join(cells)
