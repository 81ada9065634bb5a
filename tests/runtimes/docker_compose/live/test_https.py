"""The manual's override for HTTPS, and the renewal of the certificate."""

import os
import re
import ssl
from contextlib import closing
from http.client import HTTPSConnection

import pytest

from quicksand.base.certificates import new_pair
from quicksand.base.checkout import CHECKOUT
from quicksand.base.waiting import until
from quicksand.runtimes.native import free_base

pytestmark = pytest.mark.long

PAGE = CHECKOUT / "docs" / "how-to" / "https.md"


def install_certificate(directory):
    """Renames a new one into place, which a mount of the file alone would miss."""
    key, certificate = new_pair("shop", ["localhost"])
    (directory / "new.pem").write_text(certificate + key)
    (directory / "new.pem").replace(directory / "certificate.pem")
    return certificate


def status_trusting(certificate, port):
    context = ssl.create_default_context(cadata=certificate[certificate.index("-----BEGIN") :])
    with closing(HTTPSConnection("localhost", port, context=context, timeout=30)) as connection:
        try:
            connection.request("GET", "/products")
        except ssl.SSLCertVerificationError:
            return None
        return connection.getresponse().status


@pytest.mark.server_version
def test_the_edge_serves_a_certificate_and_then_its_renewal(project, tmp_path):
    (directory := tmp_path / "edge").mkdir()
    first = install_certificate(directory)
    (example,) = re.findall(r"```yaml\n(.*?)```", PAGE.read_text(), re.DOTALL)
    override = tmp_path / "https.yml"
    port = free_base()
    override.write_text(example.replace("${SECRETS}", str(tmp_path)).replace(":8443:", f":{port}:"))
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("COMPOSE_FILE", os.pathsep.join(["docker-compose.yml", str(override)]))
            project.up()
            assert status_trusting(first, port) == 200
            renewed = install_certificate(directory)
            assert status_trusting(renewed, port) is None
            project.restart("edge")
            assert until(lambda: status_trusting(renewed, port) == 200, 30)  # both workers accept for a moment
    finally:
        project.up()
