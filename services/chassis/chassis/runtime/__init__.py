"""For any process: checked settings, loops that survive errors, an HTTP server, health checks, crash points."""

from chassis.runtime import crash_points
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
