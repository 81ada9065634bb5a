"""Writes a project's `uv.lock`, starting from the versions that Quicksand was tested with.

uv prefers the versions in an existing lock, the highest first, unless a requirement demands another. So this module
seeds `uv.lock` with the tested versions before it runs uv. Passing them as constraints would forbid newer versions.
"""

import json
import re
from collections import Counter
from collections.abc import Iterable, Sequence

from launcher import write
from quicksand.base import toml_file, uv, workspace
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import StackError
from quicksand.dev.project import members

TESTED = KIT / "requirements-dev.txt"
PIN = re.compile(r"^([a-z0-9][a-z0-9.-]*)==(\S+)(?: ; (.*?))?(?: \\)?$", re.MULTILINE)  # name, version, marker
UNRESOLVED = "the libraries cannot be locked: correct the pyproject.toml that requires them, or check the network"
# Intel Macs are resolved separately, so that they can keep the last cryptography that has a wheel for them.
INTEL_MAC = "platform_machine == 'x86_64' and sys_platform == 'darwin'"
NOT_INTEL_MAC = "platform_machine != 'x86_64' or sys_platform != 'darwin'"
ENTRY = re.compile(
    r'^\[\[package\]\]\nname = "(.+)"\nversion = "(.+)"\nsource = \{ (?:registry|git) = .*\n'
    r"(?:resolution-markers = \[\n(?: .*\n)+\]\n)?",
    re.MULTILINE,
)
Entries = dict[tuple[str, str], str]  # the text of each entry, by its name and version


def is_current() -> bool:
    """Whether the lock satisfies every `pyproject.toml`. Needs no network."""
    try:
        uv.run("lock", "--check", "--offline", advice="", variables=uv.locked_index())
    except StackError:
        return False
    return True


def lock(options: Sequence[str] = (), *, at_least_tested: bool = False) -> None:
    """Run `uv lock`. If the lock has a merge conflict, the higher version wins. Raises `StackError`.

    With `at_least_tested`, a library that is locked below its tested version is upgraded.
    """
    _reject_undeclared_packages()
    before, variables = workspace.content(workspace.LOCK), uv.lock_settings()
    sides = (workspace.CONFLICT.sub(side, before) for side in (r"\1", r"\2"))
    locked = {(entry[1], entry[2]): entry[0] for side in sides for entry in ENTRY.finditer(side)}
    tested = _entries(workspace.content(TESTED))
    names = {name for name, _ in locked} | {package.name for package in workspace.packages()}
    # Tested libraries that the lock does not have yet.
    unused = {key: entry for key, entry in tested.items() if key[0] not in names}
    raised = tested.keys() - locked.keys() - unused.keys() if at_least_tested else set()
    if workspace.packages() and not raised:
        # Do not seed a current lock: uv would have nothing to resolve, and would leave the unused entries in the file.
        start = before if is_current() else "\n".join([before, *unused.values()])
    else:
        start = _minimal_lock(((tested if at_least_tested else unused) | locked).values())
    write(workspace.LOCK, start.encode())
    uv.run("lock", *options, advice=UNRESOLVED, variables=variables)


def _reject_undeclared_packages() -> None:
    """Reject a local package without a uv source, because uv would fetch one of the same name from the index."""
    tables = (toml_file.load(folder / "pyproject.toml").get("tool", {}) for folder in members.folders())
    sources = {members.name_of(name) for table in tables for name in table.get("uv", {}).get("sources", ())}
    for name, folder in members.shared().items():
        if name not in sources:
            raise StackError(
                f"{name} is this project's {folder.relative_to(CHECKOUT)}, and has no source: in pyproject.toml, make"
                f" it one of the members, and write {name} = {{ workspace = true }} below [tool.uv.sources]"
            )


def _entries(requirements_file: str) -> Entries:
    """Convert the pins of a requirements file to minimal entries of a `uv.lock`."""
    pins = PIN.findall(requirements_file)
    counts = Counter(name for name, _, _ in pins)
    return {
        (name, version): f'[[package]]\nname = "{name}"\nversion = "{version}"\n'
        f'source = {{ registry = "{workspace.PYPI}" }}\n'
        + (f"resolution-markers = {json.dumps([marker])}\n" if marker and counts[name] > 1 else "")
        for name, version, marker in pins
    }


def _minimal_lock(entries: Iterable[str]) -> str:
    python = members.declared(CHECKOUT).get("requires-python", ">=3.15")
    platforms = json.dumps([NOT_INTEL_MAC, INTEL_MAC])
    return "\n".join([f'version = 1\nrequires-python = "{python}"\nresolution-markers = {platforms}\n', *entries])
