"""Runs in a container: a mail server with a login, an identity provider's files, and a pager. Prints what it gets."""

import ssl
import threading
from functools import partial
from http.server import BaseHTTPRequestHandler, SimpleHTTPRequestHandler, ThreadingHTTPServer

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

ANY = "0.0.0.0"  # noqa: S104  of the container, which publishes no port


class Mailbox:
    async def handle_DATA(self, _, session, envelope):  # noqa: N802  the library's name
        if not session.authenticated:
            return "530 5.7.0 Authentication required"
        print("email from", envelope.mail_from, "to", *envelope.rcpt_tos)
        return "250 OK"


class Pager(BaseHTTPRequestHandler):
    def do_POST(self):
        print("page", self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(200)
        self.end_headers()


def authenticate(*arguments):
    return AuthResult(success=tuple(arguments[-1]) == (b"shop", b"of-the-mail-server"), handled=False)


if __name__ == "__main__":
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("/stand-ins/ca.pem", "/stand-ins/key.pem")
    login = {"authenticator": authenticate, "auth_require_tls": False}  # the library counts only STARTTLS
    Controller(Mailbox(), ANY, 465, ssl_context=tls, ready_timeout=60, server_hostname="outside", **login).start()
    issuer = ThreadingHTTPServer((ANY, 443), partial(SimpleHTTPRequestHandler, directory="/stand-ins/issuer"))
    issuer.socket = tls.wrap_socket(issuer.socket, server_side=True)
    threading.Thread(target=issuer.serve_forever).start()
    ThreadingHTTPServer((ANY, 80), Pager).serve_forever()
