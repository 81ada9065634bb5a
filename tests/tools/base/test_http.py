"""The tools' blocking HTTP client, against a local server."""

import ssl
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from quicksand.base import certificates, http


class Moved(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(301 if self.path == "/old" else 418)
        self.send_header("Location", "/new")
        self.end_headers()
        self.wfile.write(self.path.encode())


@pytest.fixture
def served(tmp_path):
    """The URL of an HTTPS server, and a context that trusts its certificate."""
    key, certificate = certificates.new_pair("test", ["localhost"])
    (tmp_path / "pair.pem").write_text(key + certificate)
    own = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    own.load_cert_chain(tmp_path / "pair.pem")
    with HTTPServer(("127.0.0.1", 0), Moved) as server:
        server.socket = own.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"https://localhost:{server.server_port}", ssl.create_default_context(cadata=certificate)
        server.shutdown()


def test_a_redirect_is_followed_and_an_error_status_is_returned(served):
    url, tls = served
    response = http.request("GET", f"{url}/old", tls=tls, timeout_seconds=30)
    assert (response.status, response.text) == (418, "/new")


def test_an_unknown_certificate_is_rejected(served):
    with pytest.raises(ssl.SSLCertVerificationError):
        http.request("GET", served[0], timeout_seconds=30)
