"""Runs the mail sink in tests."""

from pathlib import Path

from simulator.testing import Running, free_port


class RunningMailsink(Running):
    """The mail sink as a subprocess, which receives email at `smtp_port`."""

    def __init__(self, data_dir: Path) -> None:
        self.smtp_port = free_port()
        super().__init__("mailsink", data_dir, "/readyz", QS_SMTP_PORT=str(self.smtp_port))
