"""Simulates a network partition between an instance and servers, by silently dropping packets with nftables.

All processes of a stack use 127.0.0.1, so addresses cannot tell them apart. Each instance therefore runs with its own
group id, by which nftables recognises the instance's connections. This needs root.
"""

import os
import shutil
import subprocess
from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager

from quicksand.base import programs
from quicksand.runtimes.native.program import SEARCH_PATH, installed
from quicksand.stack import StackError

# The rules collect the client's source ports in the set `cut`, because the packets of a closed socket have no group id.
RULES = """\
add table {table} {{ flags owner; }}
add set {table} cut {{ type inet_service; flags dynamic; size 65535; }}
add chain {table} output {{ type filter hook output priority filter; }}
add chain {table} input {{ type filter hook input priority filter; }}
add rule {table} output meta skgid {group} tcp dport {{ {ports} }} add @cut {{ tcp sport }}
add rule {table} input tcp dport {{ {ports} }} tcp sport @cut drop
add rule {table} input tcp sport {{ {ports} }} tcp dport @cut drop
list chain {table} input
"""


def group_prefix(group: int) -> tuple[str, ...]:
    """Return the command prefix that runs a process with this group id. Empty without root."""
    return (installed("setpriv"), f"--regid={group}", "--keep-groups") if os.geteuid() == 0 else ()


def cut(group: int, ports: Iterable[int]) -> AbstractContextManager[None]:
    """Drop all packets between the group's processes and these ports during the `with` block. Raises `StackError`."""
    if (nft := shutil.which("nft", path=SEARCH_PATH)) is None:
        raise StackError("connections are cut by nft, which is not installed: apt-get install nftables")
    done = programs.run([nft, "list", "tables"], check=False)
    if done.returncode:
        reason = done.stderr.partition("\n")[0]
        raise StackError(f"connections are cut by nft, which takes root for that: {reason}")
    return _cut([installed("stdbuf"), "--output=L", nft, "--interactive"], group, ", ".join(map(str, ports)))


@contextmanager
def _cut(nft: list[str], group: int, ports: str) -> Iterator[None]:
    """Install the rules through a child process that owns them, so that they vanish even if this process is killed."""
    with subprocess.Popen(  # noqa: S603  no shell
        nft, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as process:
        print(RULES.format(table=f"inet quicksand-{group}", group=group, ports=ports), file=process.stdin, flush=True)
        output = next(iter(process.stdout or ()), "")
        if not output.startswith("table"):
            raise StackError(f"nft has not cut anything: {output.strip()}")
        yield
