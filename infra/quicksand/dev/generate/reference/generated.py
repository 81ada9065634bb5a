"""Renders the reference pages of commands, settings, crash points and metrics from the Jinja templates here."""

from pathlib import Path

from jinja2 import Template

from chassis.runtime.crash_points import POINTS
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.cli.commands import COMMANDS, TABLE_ERROR, Command
from quicksand.dev.generate.reference.settings import SIMULATORS, Setting, of_processes, of_stack
from quicksand.metrics.declared import FOREIGN, declared

TEMPLATES = {f"docs/reference/{file.stem}": file for file in sorted(Path(__file__).parent.glob("*.md.jinja"))}
# The files that this generator manages: a match that it does not write is deleted as stale. The last two are obsolete
# pages that a merge can bring back. Only Quicksand's own repository (`KIT == CHECKOUT`) has any of these pages.
PATTERNS = [*TEMPLATES, "docs/reference.md", "docs/metrics.md"] if KIT == CHECKOUT else []
# Short labels for the usual sets of processes that read a setting.
GROUPS = {(*SERVICES, *SIMULATORS): "all", tuple(SERVICES): "services", SIMULATORS: "simulators"}


def files() -> dict[str, str]:
    if not PATTERNS:
        return {}
    values = {
        "commands": _commands(),
        "processes": of_processes(),
        "stack": of_stack(),
        "readers": _readers,
        "points": POINTS,
        "ours": declared(),
        "foreign": FOREIGN,
    }
    return {
        page: Template(file.read_text(), trim_blocks=True, keep_trailing_newline=True).render(values)
        for page, file in TEMPLATES.items()
    }


def _commands() -> dict[str, list[Command]]:
    if TABLE_ERROR:
        raise StackError(TABLE_ERROR)
    groups: dict[str, list[Command]] = {}
    for command in COMMANDS.values():
        groups.setdefault(command.group, []).append(command)
    return groups


def _readers(setting: Setting) -> str:
    return GROUPS.get(setting.readers, ", ".join(setting.readers))
