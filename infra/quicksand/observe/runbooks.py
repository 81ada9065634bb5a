"""Renders all runbooks as one HTML page. Prometheus serves the page, so the alerts' links work on every runtime."""

import re
from html import escape
from pathlib import Path

from jinja2 import Template

from quicksand.base import engines, text
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.observe import alerts, slos

DIRECTORY = CHECKOUT / "docs" / "runbooks"
BUILT_IN = KIT / "docs" / "runbooks"  # `KIT` is Quicksand's directory, and `CHECKOUT` is the project's
TEMPLATE = Path(__file__).with_name("runbooks.html.jinja")
HEADING = re.compile(r"^## (.+)$", re.MULTILINE)
TITLE = re.compile(r"\A# .*\n+")
LINK = r"\[(?P<words>[^]]+)]\((?P<file>[^)#\s]*)[^)\s]*\)"
ALERT = re.compile(r"^ +- alert: (\w+)$", re.MULTILINE)
MISSING = "This alert has no runbook yet. Write docs/runbooks/{}.md, and run `quicksand generate`.\n"
# The default runbook of an SLO's burn-rate alert.
BURNING = """\
## What it means

Too few {}, and the error budget is burning.

## Where to look

*SLO*, Burn rate. *Overview*, Firing alerts: the cause is usually one of them. Then `quicksand doctor`.

## What to do

Follow the alert of the cause.

With the label `set: lab`, it is the same SLO over windows of 1 and 5 minutes. It fires earlier, and does not page.
Ignore it only during a drill or a load test.
"""


def texts() -> dict[str, str]:
    """Return each runbook's Markdown by name. The project's runbooks take precedence over the built-in ones."""
    built_in = ALERT.findall((KIT / "infra" / "prometheus" / "rules" / "alerts.yml").read_text())
    built_in += [rule.alert for each in engines.in_use().values() for rule in alerts.own_rules(each / "alerts.yml")]
    files = [
        *(BUILT_IN / f"{name}.md" for name in ("README", slos.AVAILABILITY.alert, *built_in)),
        *DIRECTORY.glob("*.md"),
    ]
    own = [rule.alert for rules in alerts.by_service().values() for rule in rules if rule.alert]
    found = {name: MISSING.format(name) for name in own}
    found |= {slo.alert: BURNING.format(slo.words) for slo in slos.OBJECTIVES}
    found |= {file.stem: TITLE.sub("", text.read(file)) for file in files if file.is_file()}
    return dict(sorted(found.items()))


def page() -> str:
    """Render the page. The Markdown stays as it is, except for headings and for references to other runbooks."""
    written = texts()
    names = "|".join(re.escape(name) for name in written if name != "README")
    references = re.compile(rf"{LINK}|\b(?P<alert>{names})\b")

    def linked(found: re.Match[str]) -> str:
        name = found["alert"] or found["file"].removesuffix(".md")
        return f'<a href="#{name}">{found["words"] or name}</a>' if name in written else found[0]

    pages = {
        name: HEADING.sub(r"<b>\1</b>", references.sub(linked, escape(runbook, quote=False)))
        for name, runbook in written.items()
    }
    template: Template = Template(TEMPLATE.read_text(), trim_blocks=True, keep_trailing_newline=True)
    return template.render(pages=pages)
