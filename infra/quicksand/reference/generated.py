"""The page of all commands, settings, crash points and metrics."""

from pathlib import Path

from jinja2 import Template

from chassis.runtime.crash_points import POINTS
from quicksand.cli.commands import COMMANDS, Command
from quicksand.observe.declared import FOREIGN, declared
from quicksand.reference.settings import SIMULATORS, Setting, of_processes, of_stack
from quicksand.services import SERVICES

PATTERNS = ["docs/reference.md", "docs/metrics.md"]  # a merge can bring back the second, which a release generated
PAGE = Path(__file__).with_name("reference.md.jinja")
GROUPS = {(*SERVICES, *SIMULATORS): "all", tuple(SERVICES): "services", SIMULATORS: "simulators"}


def files() -> dict[str, str]:
    """Each file by its path below the repository."""
    page = Template(PAGE.read_text(), trim_blocks=True, keep_trailing_newline=True)
    text = page.render(
        commands=_commands(),
        processes=of_processes(),
        stack=of_stack(),
        readers=_readers,
        points=POINTS,
        ours=declared(),
        foreign=FOREIGN,
    )
    return {PATTERNS[0]: text}


def _commands() -> dict[str, list[Command]]:
    """By group, in the order of the help."""
    groups: dict[str, list[Command]] = {}
    for command in COMMANDS.values():
        groups.setdefault(command.group, []).append(command)
    return groups


def _readers(setting: Setting) -> str:
    return GROUPS.get(setting.readers, ", ".join(setting.readers))
