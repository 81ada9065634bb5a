"""A real Prometheus that cannot write. tests/failures/oncall fills a whole stack's disk."""

import resource
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from quicksand.base.waiting import until
from quicksand.clients.prometheus import Prometheus
from quicksand.ops.doctor import disks
from quicksand.ops.doctor.findings import Severity
from quicksand.runtimes.native.program import installed
from quicksand.runtimes.native.temporary import DIE_WITH_PARENT
from quicksand.stack import probes
from simulator.testing import free_port

WAIT_SECONDS = 60


@contextmanager
def server(directory: Path, *options: str) -> Iterator[tuple[int, str]]:
    """Yields the process id and the URL."""
    port = free_port()
    command = [*DIE_WITH_PARENT, installed("prometheus"), f"--web.listen-address=127.0.0.1:{port}", *options]
    with subprocess.Popen(command, cwd=directory) as process:
        try:
            assert until(lambda: probes.http_ok(port, "/-/ready"), WAIT_SECONDS)
            yield process.pid, f"http://127.0.0.1:{port}"
        finally:
            process.kill()


def test_doctor_tells_a_prometheus_that_cannot_write_from_one_that_has_not_scraped_yet(tmp_path: Path) -> None:
    (tmp_path / "rules.yml").write_text("groups: [{name: a, interval: 100ms, rules: [{record: a, expr: time()}]}]")
    (tmp_path / "prometheus.yml").write_text("rule_files: [rules.yml]")
    with server(tmp_path, "--config.file=prometheus.yml", "--storage.tsdb.path=data") as (pid, url):
        prometheus = Prometheus(url)
        assert disks.prometheus_unwritable(prometheus) == []
        resource.prlimit(pid, resource.RLIMIT_FSIZE, (0, 0))
        assert until(lambda: disks.prometheus_unwritable(prometheus), WAIT_SECONDS)
        (finding,) = disks.prometheus_unwritable(prometheus)
    assert (finding.severity, finding.runbook) == (Severity.BROKEN, "PrometheusNotIngestingSamples")
    assert disks.prometheus_unwritable(prometheus) == []  # another check says that it does not respond
