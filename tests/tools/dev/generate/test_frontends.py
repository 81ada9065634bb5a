"""HAProxy serves any project's front end while no service runs, and mistakes in its declaration are named."""

import json
import shutil
import subprocess
from contextlib import closing, contextmanager
from http.client import HTTPConnection

import pytest

from quicksand.base import addresses, frontends
from quicksand.base.checkout import KIT
from quicksand.base.errors import DeclarationError
from quicksand.base.waiting import until
from quicksand.dev.generate import edge
from quicksand.dev.generate.frontends import LARGEST_BYTES, backend
from quicksand.dev.generate.regions import fill
from quicksand.runtimes.native import free_base
from quicksand.runtimes.native.program import installed
from quicksand.stack import probes

DECLARATION = 'path = "/app"\ndescription = "the app"\n'
POLICY = '[policy]\nconnect-src = "https://a.example"\nimg-src = "data:"\nframe-ancestors = "https://b.example"\n'
FILES = {
    "index.html": "100% %[src] $HOME",
    "help/index.html": "help",
    "empty.css": "",
    "largest.js": "x" * LARGEST_BYTES,
    ".env": "hidden",
}
ISSUER = 'https://login.example:8443/realms/"a"'


def declare(project, declaration=DECLARATION, files=FILES, name="my-app"):
    folder = project / "services" / name
    for file, content in {"frontend.toml": declaration, **{f"public/{key}": files[key] for key in files}}.items():
        (folder / file).parent.mkdir(parents=True, exist_ok=True)
        (folder / file).write_text(content)
    return frontends.read(project / "services", ["/rooms/free"])[name]


@contextmanager
def running(project, replaced=("", ""), **variables):
    """A function that sends a request to an edge in production, and returns the response with its `text`."""
    frontend, port = declare(project, DECLARATION + POLICY), free_base()
    shutil.copytree(KIT / "infra" / "edge", project / "infra" / "edge")
    command = [installed("haproxy"), "-db"]
    for path, regions in edge.regions([], [frontend]).items():
        (project / path).write_text(fill((KIT / path).read_text(), regions).replace(*replaced))
        command += ["-f", project / path]
    binds = {"EDGE_BIND": f"127.0.0.1:{port}", "EDGE_METRICS_BIND": f"127.0.0.1:{port + 1}"}
    environment = {"ENVIRONMENT": "production", "EDGE_VISITOR_TOKEN": "visitor", **binds, **variables}

    def send(path, method="GET", **more):
        with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
            connection.request(method, path, **more)
            response = connection.getresponse()
            response.text = response.read().decode()
        return response

    with subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL) as process:
        try:
            assert until(lambda: probes.http_ok(port + 1, "/alive") or process.poll() is not None, 30)
            yield send
        finally:
            process.kill()


@pytest.fixture(scope="module")
def send(tmp_path_factory):
    with running(tmp_path_factory.mktemp("project"), QS_TOKEN_ISSUER=ISSUER, QS_LOGIN_CLIENT_ID="web") as send:
        yield send


@pytest.mark.parametrize(
    ("path", "file", "kind"),
    [
        ("/app", "index.html", "text/html"),
        ("/app/", "index.html", "text/html"),
        ("/app/?code=1", "index.html", "text/html"),
        ("/app/help", "help/index.html", "text/html"),
        ("/app/empty.css", "empty.css", "text/css"),
        ("/app/largest.js", "largest.js", "text/javascript"),
    ],
)
def test_a_file_is_served_as_it_is(send, path, file, kind):
    response = send(path)
    assert (response.status, response.text) == (200, FILES[file])
    assert not FILES[file] or response.headers.get_content_type() == kind
    assert send(path, "HEAD").status == 200


@pytest.mark.parametrize(
    ("request_", "status"),
    [
        ({"path": "/app/nothing"}, 404),
        ({"path": "/app/.env"}, 404),
        ({"path": "/app/../frontend.toml"}, 404),
        ({"path": f"/app/{'x' * 9000}"}, 404),
        ({"path": "/app", "method": "POST", "body": "x" * 70_000}, 405),
        ({"path": "/app", "headers": {"Cookie": "x" * 70_000}}, 200),
    ],
)
def test_a_browser_never_gets_a_problem_document(send, request_, status):
    response = send(**request_)
    assert (response.status, response.headers.get_content_type()) == (status, "text/html")


@pytest.mark.parametrize(("limit", "status"), [("gt 20000", 429), ("gt 1300", 503)])
def test_an_overloaded_edge_responds_with_a_page(tmp_path, limit, status):
    with running(tmp_path, (limit, "gt 0")) as send:
        page, other = send("/app"), send("/application")
    assert (page.status, page.headers.get_content_type()) == (status, "text/html")
    assert (other.status, other.headers.get_content_type()) == (status, "application/problem+json")


def test_the_page_gets_its_login_settings_and_in_production_no_token(send):
    expected = {"environment": "production", "issuer": ISSUER, "audience": "", "client_id": "web", "scope": ""}
    assert json.loads(send("/app/settings.json").text) == expected
    assert send("/front/token").status == 404


def test_the_policy_has_the_issuers_origin_and_the_declared_sources(send):
    assert set(send("/app").headers["Content-Security-Policy"].split("; ")) >= {
        "default-src 'self'",
        "connect-src 'self' https://login.example:8443 https://a.example",
        "img-src 'self' data:",
        "frame-ancestors https://b.example",
    }


def test_up_prints_the_address(tmp_path, monkeypatch):
    monkeypatch.setattr(addresses, "FRONTENDS", {"app": declare(tmp_path)})
    assert next(addresses.lines({"edge": "127.0.0.1:9000"})).split(maxsplit=1) == [
        "http://127.0.0.1:9000/app",
        "the app",
    ]


@pytest.mark.parametrize(
    ("mistake", "sentence"),
    [
        ({"name": "My App"}, "rename the folder"),
        ({"declaration": DECLARATION.replace("/app", "/")}, "path must be a path such as"),
        ({"declaration": DECLARATION.replace("/app", "/docs/app")}, "overlaps /docs"),
        ({"declaration": DECLARATION.replace("/app", "/rooms")}, "overlaps /rooms/free"),
        ({"declaration": f'{DECLARATION}[policy]\nimg-src = "a; b"'}, "policy must be a table"),
        ({"files": {}}, "index.html is missing"),
        ({"files": FILES | {"a b.css": ""}}, "a b.css: rename it"),
        ({"files": FILES | {"settings.json": "{}"}}, "the edge itself responds"),
        ({"files": FILES | {"big.js": "x" * (LARGEST_BYTES + 1)}}, "big.js has 120,001 bytes"),
    ],
)
def test_a_mistake_is_named(tmp_path, mistake, sentence):
    with pytest.raises(DeclarationError, match=sentence):
        backend(declare(tmp_path, **mistake))
