"""Branch coverage of every Python process that a suite starts and does not kill, kept per suite and revision."""

import subprocess
import sys
import tempfile
from pathlib import Path

from outside.runner import ROOT, lanes
from repo_tools.repository.manifest import Suite

REPORT = ROOT / ".reports" / "coverage.txt"


class Measurement:
    """The coverage data of the files as they are now."""

    def __init__(self) -> None:
        revision = subprocess.check_output([ROOT / ".ci" / "revision"], text=True).strip()
        self._directory = REPORT.with_name("coverage-data") / revision
        self._directory.mkdir(parents=True, exist_ok=True)

    def has_passed(self, name: str) -> bool:
        return (self._directory / f"{name}.passed").exists()

    def run(self, name: str, suite: Suite) -> int:
        """Runs the suite, and replaces its data. Returns its exit status."""
        for earlier in self._directory.glob(f"{name}.*"):
            earlier.unlink()
        with tempfile.TemporaryDirectory() as parts:
            variables = {
                "COVERAGE_FILE": f"{parts}/coverage",
                "COVERAGE_PROCESS_START": str(ROOT / "pyproject.toml"),
                "COVERAGE_SOURCE": str(ROOT / "services"),
            }
            status = lanes.run(name, suite, variables)
            if status != lanes.INTERRUPTED:
                data = self._directory / f"{name}.{'failed' if status else 'passed'}"
                _coverage("combine", data, "--quiet", *Path(parts).iterdir())
        return status

    def report(self) -> str:
        """Writes `REPORT` from all suites that have been measured, and returns its text."""
        files = sorted(self._directory.iterdir())
        with tempfile.TemporaryDirectory() as directory:
            _coverage("combine", Path(directory, "all"), "--quiet", "--keep", *files)
            table = _coverage("report", Path(directory, "all"), "--sort=-cover")
        suites = ", ".join(f"{file.stem} ({file.suffix[1:]})" for file in files)
        REPORT.write_text(text := f"{table}\nMeasured on {self._directory.name}: {suites}\n")
        return text


def _coverage(command: str, data: Path, *arguments: str | Path) -> str:
    words = [sys.executable, "-m", "coverage", command, f"--data-file={data}", *arguments]
    done = subprocess.run(words, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"coverage {command} failed: {done.stdout.strip()}")
    return done.stdout
