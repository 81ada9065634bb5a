"""Shared code of the provider and mail simulators: an HTTP server, a durable SQLite store, and a web page."""

from simulator.page import page
from simulator.process import serve
from simulator.store import Store, StoreError, timestamp

__all__ = ["Store", "StoreError", "page", "serve", "timestamp"]
