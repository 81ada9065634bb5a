"""Generates the HAProxy configuration that serves the front ends: one backend each, with one rule per file."""

import re
from collections.abc import Iterator
from pathlib import Path

from quicksand.base import login
from quicksand.base.errors import DeclarationError
from quicksand.base.frontends import Frontend

LARGEST_BYTES = 120_000  # HAProxy must fit a file and its headers into one buffer (tune.bufsize)
INDEX, NOT_FOUND, SETTINGS = "index.html", "404.html", "settings.json"
TYPES = {
    ".html": "text/html;charset=utf-8",
    ".css": "text/css;charset=utf-8",
    **dict.fromkeys((".js", ".mjs"), "text/javascript;charset=utf-8"),
    ".txt": "text/plain;charset=utf-8",
    **dict.fromkeys((".json", ".map"), "application/json"),
    ".webmanifest": "application/manifest+json",
    ".wasm": "application/wasm",
    ".svg": "image/svg+xml",
    ".ico": "image/x-icon",
    **dict.fromkeys((".jpg", ".jpeg"), "image/jpeg"),
    **{f".{kind}": f"image/{kind}" for kind in ("avif", "gif", "png", "webp")},
    **{f".{kind}": f"font/{kind}" for kind in ("woff", "woff2")},
}
POLICY = {
    "default-src": "'self'",
    "connect-src": f"'self' %[env({login.ISSUER}),field(1,/,3)]",  # also allows the OpenID Connect issuer's origin
    "object-src": "'none'",
    "base-uri": "'none'",
    "form-action": "'self'",
    "frame-ancestors": "'none'",
}
# The keys of settings.json, and the edge's variables that provide the values. None of these is a secret.
VARIABLES = {"environment": "ENVIRONMENT", **login.FOR_BROWSERS}


def route(frontend: Frontend) -> str:
    """Return the rule for haproxy.cfg that routes a front end's requests to its backend."""
    chosen = f"{{ path {frontend.path} }} || {{ path_beg {frontend.path}/ }}"
    return f"http-request set-var(txn.service) str(frontend.{frontend.name}) if {chosen}"


def backend(frontend: Frontend) -> str:
    """Return a front end's section of front.cfg. Raises `DeclarationError` for a file that the edge cannot serve."""
    return f"backend frontend.{frontend.name} from common\n" + "".join(f"    {rule}\n" for rule in _rules(frontend))


def _rules(frontend: Frontend) -> Iterator[str]:
    files, root = _files(frontend.directory), frontend.path

    def send(name: str, status: int = 200) -> str:
        kind = TYPES.get(Path(name).suffix.lower(), "application/octet-stream")
        return f"http-request return status {status} content-type {kind} file ../../{frontend.place}/{name}"

    def error(status: int, title: str) -> str:
        page = f'<!doctype html><html lang="en"><title>{title}</title><h1>{title}</h1><a href="{root}">Start page</a>'
        return f"http-request return status {status} content-type text/html string '{page}'"

    yield f'http-after-response set-header Content-Security-Policy "{_policy(frontend)}"'
    yield "http-after-response set-header Cache-Control no-cache"
    yield "http-after-response set-header X-Content-Type-Options nosniff"
    yield "http-after-response set-header Referrer-Policy no-referrer"  # after a login, the URL has a secret code
    yield f'{error(405, "Method not allowed")} hdr Allow "GET, HEAD" if !METH_GET'
    members = ",".join(f'"{name}":"%[env({variable}),json(utf8s)]"' for name, variable in VARIABLES.items())
    settings = f"content-type application/json lf-string '{{{members}}}'"
    yield f"http-request return status 200 {settings} if {{ path {root}/{SETTINGS} }}"
    for name in files:
        path = f"{root}/{name}"
        folder, _, last = path.rpartition("/")
        yield f"{send(name)} if {{ path {f'{folder} {folder}/ ' if last == INDEX else ''}{path} }}"
    yield send(NOT_FOUND, 404) if NOT_FOUND in files else error(404, "Page not found")


def _policy(frontend: Frontend) -> str:
    """Build the Content-Security-Policy. Declared sources extend the defaults, unless either side is `'none'`.

    `'none'` cannot be combined with other sources, so the declared value then replaces the default.
    """
    policy = dict(POLICY)
    for directive, sources in frontend.policy.items():
        before = policy.get(directive, "'self'" if directive.endswith("-src") else "")
        policy[directive] = sources if "'none'" in (before, sources) else f"{before} {sources}".strip()
    return "; ".join(f"{directive} {sources}" for directive, sources in policy.items())


def _files(directory: Path) -> list[str]:
    """List and validate the files to serve, relative to the directory. Hidden files are skipped."""
    found = (file.relative_to(directory).as_posix() for file in directory.rglob("*") if file.is_file())
    names = sorted(name for name in found if "/." not in f"/{name}")
    if INDEX not in names:
        raise DeclarationError(f"{directory / INDEX} is missing: a front end needs a start page")
    for name in names:
        file = directory / name
        if name == SETTINGS:
            raise DeclarationError(f"{file}: the edge itself responds at this path: rename the file")
        if not re.fullmatch(r"[\w./~@-]+", name, re.ASCII):
            raise DeclarationError(f"{file}: rename it, with only ASCII letters, digits and . _ - ~ @")
        if (size := file.stat().st_size) > LARGEST_BYTES:
            raise DeclarationError(
                f"{file} has {size:,} bytes, and the edge serves at most {LARGEST_BYTES:,}: split it, or use a CDN"
            )
    return names
