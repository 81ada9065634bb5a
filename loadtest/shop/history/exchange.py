"""Converts an HTTP exchange with the shop to a line of the client history, in the same way for all clients."""

from dataclasses import fields
from typing import Any
from urllib.parse import parse_qsl, unquote

from pydantic import ValidationError

from quicksand.base.tokens import ADMIN
from quicksand.clients.history import READING, REPLAYED, SERVED_BY, Exchange, Line, Status, default_line
from shop.history import lines
from shop.history.lines import ACCEPTED, OK

CURRENCY = "EUR"  # the default for a product
ROUTES = ("orders", "products", "payments", "notifications")  # the first path segments of the shop's own API


def line(exchange: Exchange) -> Line | None:
    """Return the history line for an exchange, or `None` if no invariant needs the exchange.

    Raises `ValidationError` if a successful response does not match the shop's API.
    """
    kind: type[Line]
    path, _, query = exchange.path.partition("?")
    match exchange.method, path.strip("/").split("/"):
        case "POST", ["orders"] if exchange.key and exchange.customer and (order := _order(exchange)):
            kind, specific = lines.Placed, order
        case "POST", ["orders", order_id, "cancel"] | ["orders", "staff", order_id, "cancel"]:
            kind, specific = lines.Cancelled, {"order_id": order_id}
        case "GET", ["orders", order_id]:
            kind, specific = lines.OrderSeen, {"order_id": order_id}
        case "PUT", ["products", sku] if isinstance(exchange.body, dict):
            kind, specific = lines.ProductPut, {"currency": CURRENCY, **exchange.body, "sku": unquote(sku)}
        case "GET", ["products", sku]:
            kind, specific = lines.ProductSeen, {"sku": unquote(sku)}
        case "GET", ["products", sku, "stock"]:
            kind, specific = lines.StockSeen, {"sku": unquote(sku)}
        case "GET", ["payments" | "notifications"] if exchange.customer == ADMIN:
            return None  # staff may read those of any customer
        case "GET", parts if (
            _body_of(exchange) and (overview := _overview(_body_of(exchange), parts, query)) is not None
        ):
            kind, specific = lines.Overview, overview
        case method, [first, *_]:  # other requests are recorded only if they are commands to a service outside the shop
            return None if method in READING or first in ROUTES else default_line(exchange)
    return _build(kind, _common_fields(exchange) | specific, exchange.status)


def _build(kind: type[Line], known: dict[str, Any], status: Status) -> Line | None:
    try:
        return kind(**{field.name: known[field.name] for field in fields(kind) if field.name in known})
    except ValidationError:
        if status in (OK, ACCEPTED):
            raise
        return None  # the request itself was invalid


def _overview(body: dict[str, Any], path: list[str], query: str) -> dict[str, Any] | None:
    """Return the `Overview` fields that cannot be copied by name from the body, or `None` if the path has none."""
    match path:
        case ["orders"]:
            return {}
        case ["orders", order_id, "timeline"]:
            parts = {name: body.get(name) or () for name in ("payments", "notifications")}  # null if a service was down
            return {"order_id": order_id, "orders": [body.get("order")], **parts}
        case ["payments" | "notifications"]:
            return {"order_id": dict(parse_qsl(query)).get("order_id")}
    return None


def _order(exchange: Exchange) -> dict[str, Any]:
    """Extract the order from the request. A malformed body gives {}, because `verify` ignores such requests."""
    try:
        items = {line["sku"]: line["quantity"] for line in exchange.body["items"]}
        card = {"email": exchange.body["email"], "payment_token": exchange.body["payment_token"]}
    except TypeError, KeyError:
        return {}
    return {"key": exchange.key, "items": items, **card}


def _body_of(exchange: Exchange) -> dict[str, Any]:
    """Return the JSON body of a successful response, otherwise {}."""
    return exchange.answer if exchange.status in (OK, ACCEPTED) and isinstance(exchange.answer, dict) else {}


def _common_fields(exchange: Exchange) -> dict[str, Any]:
    """Collect all fields that a line of any kind may take from the exchange and its response."""
    body, headers = _body_of(exchange), exchange.headers or {}
    return {
        **body,
        "sent": exchange.sent,
        "at": exchange.at,
        "status": exchange.status,
        "customer": exchange.customer or "(nobody)",
        "token": exchange.token,
        "order_id": body.get("id"),
        "order": body if "id" in body else None,
        "shown": None if body.get("status") is None else str(body["status"]),
        "served_by": headers.get(SERVED_BY),
        "replayed": headers.get(REPLAYED) == "true",
    }
