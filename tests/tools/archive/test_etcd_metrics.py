"""A Postgres node relays the space of a real etcd, plainly or with the client certificate as on Swarm."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from prometheus_client.parser import text_string_to_metric_families

from outside.etcd import fill
from quicksand.archive import etcd
from quicksand.base.certificates import new_pair
from quicksand.base.waiting import until
from quicksand.runtimes.native.program import installed
from quicksand.runtimes.native.temporary import DIE_WITH_PARENT
from simulator.testing import free_port

QUOTA_BYTES = 4 * 2**20
WAIT_SECONDS = 60


@contextmanager
def member(directory: Path, url: str, *options: str) -> Iterator[None]:
    addresses = [f"--{name}-client-urls={url}" for name in ("listen", "advertise")]
    addresses += [f"--listen-peer-urls=http://127.0.0.1:{free_port()}", f"--data-dir={directory}/etcd"]
    command = [*DIE_WITH_PARENT, installed("etcd"), *addresses, f"--quota-backend-bytes={QUOTA_BYTES}", *options]
    with subprocess.Popen(command) as server:
        try:
            yield
        finally:
            server.kill()


def values(environment: dict[str, str]) -> dict[str, float]:
    families = text_string_to_metric_families(etcd.read(environment))
    return {sample.name: sample.value for family in families for sample in family.samples}


def test_the_alarm_is_reported_until_it_is_disarmed_although_another_member_is_down(tmp_path: Path) -> None:
    port = free_port()
    environment = {"PATRONI_ETCD3_HOSTS": f"127.0.0.1:{free_port()},127.0.0.1:{port}"}

    def etcdctl(*words: str) -> None:
        subprocess.run([installed("etcdctl"), f"--endpoints=127.0.0.1:{port}", *words], check=True)

    with member(tmp_path, f"http://127.0.0.1:{port}"):
        assert until(lambda: values(environment), WAIT_SECONDS)
        empty = values(environment)
        assert empty["etcd_nospace_alarm"] == 0
        assert 0 < empty["etcd_mvcc_db_total_size_in_bytes"] < empty["etcd_server_quota_backend_bytes"] == QUOTA_BYTES
        fill(port)
        assert values(environment)["etcd_nospace_alarm"] == 1
        etcdctl("alarm", "disarm")
        assert values(environment)["etcd_nospace_alarm"] == 0


def test_a_member_that_wants_a_client_certificate_is_read(tmp_path: Path) -> None:
    key, certificate, address = tmp_path / "key.pem", tmp_path / "certificate.pem", f"localhost:{free_port()}"
    for file, text in zip((key, certificate), new_pair("etcd", ["localhost"]), strict=True):
        file.write_text(text)
    options = f"--key-file={key}", f"--cert-file={certificate}", f"--trusted-ca-file={certificate}"
    variables = {"HOSTS": address, "PROTOCOL": "https", "CACERT": certificate, "CERT": certificate, "KEY": key}
    environment = {f"PATRONI_ETCD3_{name}": str(value) for name, value in variables.items()}
    with member(tmp_path, f"https://{address}", "--client-cert-auth", *options):
        assert until(lambda: values(environment).get("etcd_nospace_alarm") == 0, WAIT_SECONDS)


def test_a_node_without_etcd_has_no_such_metrics() -> None:
    assert etcd.read({}) == ""
