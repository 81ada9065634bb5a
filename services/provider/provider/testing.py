"""Runs the provider in tests."""

from pathlib import Path

from simulator.testing import Running


class RunningProvider(Running):
    """The provider as a subprocess, with its ledger in `data_dir`. `settings` are environment variables."""

    def __init__(self, data_dir: Path, **settings: str) -> None:
        super().__init__("provider", data_dir, "/healthz", **settings)
        self.ledger_file = data_dir / "ledger.sqlite3"
