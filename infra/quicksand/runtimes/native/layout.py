"""The paths of a native stack. All of a stack's files are below one directory, which is named after the stack."""

import os
import re
from pathlib import Path

from quicksand.base import home
from quicksand.base.checkout import CHECKOUT
from quicksand.base.files import write_atomically
from quicksand.base.services import ROOM
from quicksand.stack import StackError

SOCKET_PATH_BYTES = 107  # the kernel's limit for the name of a unix socket
# Characters that supervisord cannot quote, and characters that other servers would expand or treat as delimiters.
UNQUOTABLE = re.compile(r"[\"\\\x00-\x1f]|\s[;#]")
EXPANDED = re.compile(r"[',*?\[\]{}$]")
# The entries that a stack's directory may contain. They identify the directory even after an interrupted deletion.
OWN = {"backups", "data", "etc", "logs", "run", "secrets", "operation", "stack.json"}
OWN |= {"supervisor.sock", "supervisord.pid"}


class Layout:
    """The directories of one stack."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.config = root / "etc"  # rewritten by every `up`
        self.backups = root / "backups"  # pgBackRest's repository
        self.journal = self.data(ROOM) / "fault.json"  # exists while the control room injects a fault
        self.logs = root / "logs"  # one file per component, rotated
        self.secrets = root / "secrets"  # generated passwords, mode 0700
        self.supervisor_socket = root / "supervisor.sock"  # accessible only to the user who runs the stack

    @classmethod
    def of(cls, stack: str) -> Layout:
        """Return a stack's layout below QUICKSAND_STATE, /var/lib (for root), or the user's state directory."""
        if not re.fullmatch(r"[a-z0-9][a-z0-9-]{0,30}", stack):
            raise StackError(f"'{stack}' is no name for a stack: use up to 31 of a-z, 0-9 and '-'")
        layout = cls(_states() / stack)
        if UNQUOTABLE.search(str(CHECKOUT)):
            raise StackError(f"{CHECKOUT} has a quote, a backslash or a blank before ; or # in its name: rename it")
        if UNQUOTABLE.search(str(layout.root)) or EXPANDED.search(str(layout.root)):
            raise StackError(
                f"the state directory {layout.root} has one of \"'\\,;#*?[]{{}}$ in its name: set QUICKSAND_STATE to"
                " another one"
            )
        longest = layout.postgres_socket("primary") / ".s.PGSQL.65535"
        if len(os.fsencode(longest)) > SOCKET_PATH_BYTES:
            raise StackError(
                f"the state directory {layout.root} is too long for a socket: set QUICKSAND_STATE to a shorter one"
            )
        return layout

    def require_stack_directory(self) -> None:
        """Raise `StackError` if the directory holds unrelated files, because `down --volumes` would delete them."""
        if self.root.is_dir() and not (self.config / "supervisord.conf").exists():
            others = sorted({each.name for each in self.root.iterdir()} - OWN)
            if others:
                raise StackError(
                    f"{self.root} is not a stack's directory, as it has {others[0]}: choose another name with --stack,"
                    " or set QUICKSAND_STATE to another parent"
                )

    def configure(self, name: str, text: str) -> None:
        """Write a file into the configuration directory."""
        write(self.config / name, text)

    def data(self, component: str) -> Path:
        """Return a component's data directory. The component runs in it, so that `down` can find stray processes."""
        return self.root / "data" / component

    def postgres_socket(self, node: str) -> Path:
        """Return a Postgres node's socket directory. Its mode is 0700, because the socket grants superuser rights."""
        return self.root / "run" / node

    def log(self, component: str) -> Path:
        return self.logs / f"{component}.log"


def write(file: Path, text: str) -> None:
    """Write a file that only its owner can read, because it may hold passwords."""
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    write_atomically(file, text, mode=0o600)


def _states() -> Path:
    """Return the directory that holds all stacks' directories."""
    if chosen := os.environ.get("QUICKSAND_STATE"):
        return Path(chosen).resolve()
    if os.geteuid() == 0:
        return Path("/var/lib/quicksand").resolve()
    return (home.expanded(os.environ.get("XDG_STATE_HOME") or "~/.local/state") / "quicksand").resolve()
