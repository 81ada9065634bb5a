"""The subset of Mailpit's HTTP API (v1) that `quicksand verify` needs, with Mailpit's paths, fields and errors."""

import json
from typing import Any, Literal

from pydantic import AwareDatetime, TypeAdapter, ValidationError
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import HTMLResponse, JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from chassis.telemetry import get_logger
from mailsink import search
from mailsink.chaos import Chaos, Triggers
from mailsink.mail import ADDRESS_HEADERS, read_body
from mailsink.mailbox import Mailbox, Row
from mailsink.search import EVERYTHING, Filter, SearchError
from simulator import page
from simulator.expiry import Expiry

DEFAULT_PAGE, MAX_PAGE = 50, 10_000
MAX_NUMBER = 2**63 - 1
BODY_LIMIT_BYTES = 1024 * 1024
MAX_SOURCES = 1000
TIME_COLUMNS = {"mails": "received_at", "log": "at"}
MOMENT = TypeAdapter(AwareDatetime)
# An email's HTML is untrusted: it may use inline styles, but runs no script, loads nothing, and has its own origin.
VIEW_POLICY = "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:"


class BadRequest(Exception):  # noqa: N818  named after the HTTP status
    """An invalid request. The message becomes the body of the 400 response."""


class Api:
    def __init__(self, mailbox: Mailbox, chaos: Chaos) -> None:
        self._mailbox = mailbox
        self._chaos = chaos
        self._expiry = Expiry(chaos.end)

    def routes(self) -> list[Route]:
        return [
            Route("/api/v1/messages", self.list_all, methods=["GET"]),
            Route("/api/v1/messages", self.delete, methods=["DELETE"]),
            Route("/api/v1/message/{id}", self.show, methods=["GET"]),
            Route("/api/v1/sources", self.read_sources, methods=["GET"]),
            Route("/api/v1/lookup", self.look_up, methods=["POST"]),
            Route("/view/{id}.html", self.view, methods=["GET"]),
            Route("/api/v1/search", self.find, methods=["GET"]),
            Route("/api/v1/chaos", self.show_chaos, methods=["GET"]),
            Route("/api/v1/chaos", self.set_chaos, methods=["PUT"]),
            Route("/api/v1/arrivals", self.read_arrivals, methods=["GET"]),
            Route("/api/v1/log", self.read_log, methods=["GET"]),
            Route("/livez", self.live, methods=["GET"]),
            Route("/readyz", self.ready, methods=["GET"]),
        ]

    async def list_all(self, request: Request) -> Response:
        return self._page(request, EVERYTHING)

    async def find(self, request: Request) -> Response:
        """Return a page of the emails that match `query`."""
        try:
            return self._page(request, search.parse(request.query_params.get("query", "")))
        except SearchError as error:
            raise BadRequest(str(error)) from None

    async def show(self, request: Request) -> Response:
        """Return one email with its body, and mark it as read. The ID `latest` selects the newest."""
        if (row := self._find_by_id(request)) is None:
            return PlainTextResponse("404 page not found", 404)
        body = read_body(self._mailbox.source(row["n"]))
        await self._mailbox.mark_read(row["n"])
        document = {**_summary(row), "ReturnPath": row["sender"], "Inline": [], **body}
        document["Date"] = body["Date"] or row["received_at"]
        del document["Created"], document["Read"]
        return JSONResponse(document)

    async def view(self, request: Request) -> Response:
        """Serve an email's HTML part to a browser."""
        row = self._find_by_id(request)
        if row is None or not (html := read_body(self._mailbox.source(row["n"]))["HTML"]):
            return PlainTextResponse("there is no such mail, or it has no HTML part", 404)
        return HTMLResponse(html, headers={"Content-Security-Policy": VIEW_POLICY, "Cache-Control": "no-store"})

    async def read_sources(self, request: Request) -> Response:
        """Return the raw emails with IDs from `first` to `last`, one character per byte (Latin-1)."""
        first, last = (_row_number(request.query_params.get(name)) for name in ("first", "last"))
        if not first or not last:
            raise BadRequest("first and last must be IDs of emails")
        sources = self._mailbox.sources(first, last, MAX_SOURCES)
        return JSONResponse({f"{number:022d}": raw.decode("latin-1") for number, raw in sources.items()})

    async def look_up(self, request: Request) -> Response:
        """Return the emails, with raw text, whose Message-ID before the `@` is in `IDs`. Mailpit lacks this route."""
        if len(wanted := _parse_ids(await request.body())) > MAX_SOURCES:
            raise BadRequest(f"IDs must have at most {MAX_SOURCES} entries")
        rows = self._mailbox.with_local_parts([*map(str, wanted)])
        return JSONResponse(
            {"messages": [_summary(row) | {"Source": (row["raw"] or b"").decode("latin-1")} for row in rows]}
        )

    async def delete(self, request: Request) -> Response:
        """Delete the emails named in `IDs`, or all emails."""
        body = await request.body()
        wanted = _parse_ids(body) if body else []
        await self._mailbox.delete([_row_number(one) for one in wanted] if wanted else None)
        return PlainTextResponse("ok")

    async def read_log(self, request: Request) -> Response:
        """Return a page of the SMTP reply log; pass `next` as `after` for the next page. Mailpit lacks this route."""
        after, limit = self._range(request, "log")
        replies = self._mailbox.replies(after, limit + 1)
        return JSONResponse({"replies": replies[:limit], "next": _next(replies, limit)})

    async def read_arrivals(self, request: Request) -> Response:
        """Return a page of the emails, paged like the log. Unlike `list_all`, it does not count the mailbox."""
        after, limit = self._range(request, "mails")
        rows = self._mailbox.numbered("mails", after, limit + 1)
        return JSONResponse({"messages": [*map(_summary, rows[:limit])], "next": _next(rows, limit)})

    async def show_chaos(self, _: Request) -> Response:
        return JSONResponse(self._chaos.triggers.model_dump())

    async def set_chaos(self, request: Request) -> Response:
        """Replace the chaos triggers; omitted ones are off. With `?seconds=`, all of them expire after that time."""
        try:
            triggers = Triggers.model_validate_json(await request.body())
            self._expiry.set(request.query_params.get("seconds"))
        except ValidationError as error:
            first = error.errors(include_url=False)[0]
            raise BadRequest(f"{'.'.join(map(str, first['loc']))}: {first['msg']}") from None
        except ValueError as error:
            raise BadRequest(str(error)) from None
        self._chaos.triggers = triggers
        get_logger().info("chaos set", **self._chaos.triggers.model_dump())
        return await self.show_chaos(request)

    async def live(self, _: Request) -> Response:
        return PlainTextResponse("ok")

    async def ready(self, _: Request) -> Response:
        """Respond with 200 if the mailbox can be read. The SMTP server starts before HTTP, so needs no check."""
        self._mailbox.count(Filter("false"))
        return PlainTextResponse("ok")

    def _range(self, request: Request, table: Literal["mails", "log"]) -> tuple[int, int]:
        """Return the row number after which a page begins, and its size. Without `after`, it begins at `since`."""
        after, since = _int_parameter(request, "after", 0, MAX_NUMBER), request.query_params.get("since")
        try:
            if since and not after:
                after = self._mailbox.last_before(table, MOMENT.validate_python(since), TIME_COLUMNS[table])
        except ValidationError, OverflowError:
            raise BadRequest("since must be a time with its zone, such as 2030-01-31T12:00:00Z") from None
        return after, _int_parameter(request, "limit", DEFAULT_PAGE, MAX_PAGE)

    def _find_by_id(self, request: Request) -> Row | None:
        wanted = request.path_params["id"]
        where = EVERYTHING if wanted == "latest" else Filter("n = ?", (str(_row_number(wanted)),))
        return next(iter(self._mailbox.page(where, 0, 1)), None)

    def _page(self, request: Request, where: Filter) -> Response:
        start = _int_parameter(request, "start", 0, MAX_NUMBER)
        limit = _int_parameter(request, "limit", DEFAULT_PAGE, MAX_PAGE)
        total, unread = self._mailbox.count(EVERYTHING)
        matching, matching_unread = (total, unread) if where is EVERYTHING else self._mailbox.count(where)
        messages = [_summary(row) for row in self._mailbox.page(where, start, limit)]
        return JSONResponse(
            {
                "total": total,
                "unread": unread,
                "count": len(messages),
                "messages_count": matching,
                "messages_unread": matching_unread,
                "start": start,
                "tags": [],
                "messages": messages,
            }
        )


def create_app(mailbox: Mailbox, chaos: Chaos) -> Starlette:
    """Build the app: Mailpit's API for this mailbox and its fault injection (`chaos`), and a simple web page."""
    return Starlette(
        routes=[*Api(mailbox, chaos).routes(), *page("mailsink")],
        exception_handlers={BadRequest: _handle_bad_request},
        max_body_size=BODY_LIMIT_BYTES,
    )


def _handle_bad_request(_: Request, error: Exception) -> Response:
    return PlainTextResponse(str(error), 400)


def _summary(row: Row) -> dict[str, Any]:
    addresses = json.loads(row["addresses"])
    addresses["From"] = addresses["From"][0] if addresses["From"] else None
    return {
        "ID": f"{row['n']:022d}",
        "MessageID": row["message_id"],
        "Read": bool(row["read"]),
        **{name: addresses[name] for name in ADDRESS_HEADERS.values()},
        "Subject": row["subject"],
        "Snippet": row["snippet"],
        "Created": row["received_at"],
        "Tags": [],
        "Size": row["size"],
    }


def _next(rows: list[Row], limit: int) -> int | None:
    """Return the `after` of the following page. `rows` has one more than `limit` if there is such a page."""
    return rows[limit - 1]["n"] if len(rows) > limit > 0 else None


def _int_parameter(request: Request, name: str, default: int, maximum: int) -> int:
    given = request.query_params.get(name)
    if not given:
        return default
    if not (given.isascii() and given.isdigit() and len(given) <= 19 and int(given) <= maximum):
        raise BadRequest(f"{name} must be a whole number from 0 to {maximum}")
    return int(given)


def _row_number(identifier: object) -> int:
    """Convert an email's ID to its row number. An invalid ID gives 0, which no email has."""
    known = isinstance(identifier, str) and len(identifier) == 22 and identifier.isascii() and identifier.isdigit()
    return min(int(str(identifier)), MAX_NUMBER) if known else 0


def _parse_ids(body: bytes) -> list[object]:
    try:
        ids = json.loads(body)["IDs"]
    except ValueError, KeyError, TypeError, RecursionError:
        raise BadRequest('the body must be {"IDs": [...]} or empty') from None
    if not isinstance(ids, list):
        raise BadRequest("IDs must be a list")
    return ids
