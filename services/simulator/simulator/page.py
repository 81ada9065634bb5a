"""Serves a simulator's web page: `page.html` and `page.js` of its package. The script calls the simulator's API."""

from importlib.resources import files

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

# The page shows untrusted content, so it may load only its own scripts and resources.
POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; frame-src 'self';"
    " base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
)
HEADERS = {"Cache-Control": "no-store", "X-Content-Type-Options": "nosniff", "Content-Security-Policy": POLICY}


def page(package: str) -> list[Route]:
    """Return the routes that serve the page of `package` at `/`."""
    return [
        _file("/", package, "page.html", "text/html"),
        _file("/page.js", package, "page.js", "text/javascript"),
        _file("/style.css", "simulator", "style.css", "text/css"),
    ]


def _file(path: str, package: str, name: str, media_type: str) -> Route:
    content = (files(package) / name).read_bytes()

    async def respond(_: Request) -> Response:
        return Response(content, headers=HEADERS, media_type=media_type)

    return Route(path, respond, methods=["GET"], name=name)
