"""Composes a service from parts. Only a service's `app.py` and `settings.py` need this package."""

from chassis.service.service import Clients, Service
from chassis.service.settings import ServiceSettings, SidecarSettings

__all__ = ["Clients", "Service", "ServiceSettings", "SidecarSettings"]
