"""Building blocks of a process: validated settings, custom components, background loops, TLS and an HTTP server.

Most services need only `SettingsGroup`. Derive from `Part` or `Looping` to add a component with its own lifecycle.
"""

from chassis.runtime import crash_points
from chassis.runtime.head import HeadAsGet
from chassis.runtime.loop import Loop
from chassis.runtime.part import Looping, NotYetError, Part, Shared, Stage
from chassis.runtime.requests import Connection
from chassis.runtime.server import Server, listen
from chassis.runtime.settings import BaseProcessSettings, CheckedSettings, SettingsError, SettingsGroup
from chassis.runtime.tls import NotOfferedError, TlsError, TlsSettings, Variables

__all__ = [
    "BaseProcessSettings",
    "CheckedSettings",
    "Connection",
    "HeadAsGet",
    "Loop",
    "Looping",
    "NotOfferedError",
    "NotYetError",
    "Part",
    "Server",
    "SettingsError",
    "SettingsGroup",
    "Shared",
    "Stage",
    "TlsError",
    "TlsSettings",
    "Variables",
    "crash_points",
    "listen",
]
