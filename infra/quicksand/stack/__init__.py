"""The `Stack` interface that every runtime implements, and the helpers that the runtimes share."""

from quicksand.base.errors import StackError
from quicksand.stack.stack import (
    ACTIONS,
    DEFAULT_STACK,
    JOB_SECONDS,
    READY_SECONDS,
    WAITING_SECONDS,
    Client,
    Component,
    Disk,
    Extra,
    Report,
    Settings,
    Stack,
)

__all__ = [
    "ACTIONS",
    "DEFAULT_STACK",
    "JOB_SECONDS",
    "READY_SECONDS",
    "WAITING_SECONDS",
    "Client",
    "Component",
    "Disk",
    "Extra",
    "Report",
    "Settings",
    "Stack",
    "StackError",
]
