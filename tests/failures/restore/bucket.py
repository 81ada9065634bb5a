"""An S3 bucket on the loopback: SeaweedFS from conda-forge, without telemetry."""

import json
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from http import HTTPStatus
from http.client import HTTPConnection
from pathlib import Path

from outside import conda
from quicksand.base import certificates
from quicksand.base.ports import HOST, free_base, taken
from quicksand.base.waiting import until
from quicksand.stack import READY_SECONDS

VERSION = "4.18"
BUCKET, KEY, SECRET = "backups", "shop", "secret-of-the-bucket"
PORTS = [f"{part}.port{kind}" for part in ("master", "volume", "filer", "s3") for kind in ("", ".grpc")]


@contextmanager
def bucket() -> Iterator[dict[str, str]]:
    """pgBackRest's options for an encrypted repository in an empty bucket."""
    weed = conda.program("seaweedfs", VERSION).with_name("weed")
    ports = {name: port for port, name in enumerate(PORTS, start=free_base())}
    with tempfile.TemporaryDirectory(prefix="quicksand-bucket-", dir="/tmp") as directory:  # TMPDIR may be closed
        place = Path(directory)
        identity = {"name": KEY, "credentials": [{"accessKey": KEY, "secretKey": SECRET}], "actions": ["Admin"]}
        (place / "s3.json").write_text(json.dumps({"identities": [identity]}))
        for name, pem in zip(("key.pem", "ca.pem"), certificates.new_pair(HOST, [HOST]), strict=True):
            (place / name).write_text(pem)  # pgBackRest 2.45 speaks only TLS
        place.chmod(0o711)
        (place / "ca.pem").chmod(0o644)
        options = ports | {
            "dir": place,
            "ip": HOST,
            "ip.bind": HOST,
            "master.telemetry": "false",
            "master.volumeSizeLimitMB": 256,
            "volume.max": 20,
            "s3": "true",
            "s3.port.iceberg": 0,
            "s3.config": place / "s3.json",
            "s3.key.file": place / "key.pem",
            "s3.cert.file": place / "ca.pem",
            "s3.localSocket": place / "s3.sock",
            "filer.localSocket": place / "filer.sock",
        }
        command = ["setpriv", "--pdeathsig", "KILL", weed, "server", *(f"-{k}={v}" for k, v in options.items())]
        with (place / "log").open("w") as log, subprocess.Popen(command, cwd=place, env={}, stderr=log) as server:
            try:
                serves = until(lambda: _create(ports["filer.port"]) and taken(ports["s3.port"]), READY_SECONDS)
                assert serves, (place / "log").read_text()
                yield {
                    "repo1-type": "s3",
                    "repo1-s3-endpoint": HOST,
                    "repo1-storage-port": str(ports["s3.port"]),
                    "repo1-storage-ca-file": str(place / "ca.pem"),
                    "repo1-s3-uri-style": "path",
                    "repo1-s3-region": "eu-central-1",
                    "repo1-s3-bucket": BUCKET,
                    "repo1-path": "/quicksand",
                    "repo1-s3-key-type": "shared",  # static keys: pgBackRest asks no metadata service
                    "repo1-s3-key": KEY,
                    "repo1-s3-key-secret": SECRET,
                    "repo1-cipher-type": "aes-256-cbc",
                    "repo1-cipher-pass": "passphrase-of-the-backups",
                }
            finally:
                server.kill()


def lines(options: dict[str, str]) -> list[str]:
    return [f"{name}={value}" for name, value in options.items()]


def put(options: dict[str, str], key: str, content: bytes) -> None:
    """Store an object through the filer, which needs no signature."""
    filer = int(options["repo1-storage-port"]) - PORTS.index("s3.port") + PORTS.index("filer.port")
    with closing(HTTPConnection(HOST, filer, timeout=30)) as connection:
        connection.request("PUT", f"/buckets/{BUCKET}/{key}", content)
        assert connection.getresponse().status == HTTPStatus.CREATED


def _create(filer: int) -> bool:
    """A bucket is a directory of the filer."""
    connection = HTTPConnection(HOST, filer, timeout=5)
    try:
        with suppress(OSError):
            connection.request("POST", f"/buckets/{BUCKET}/")
            return connection.getresponse().status in {HTTPStatus.CREATED, HTTPStatus.CONFLICT}
        return False
    finally:
        connection.close()
