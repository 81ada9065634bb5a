"""One HTTP exchange with the shop, and the line of the record for it, so that every generator writes the same."""

from collections.abc import Mapping
from dataclasses import dataclass, fields
from typing import Any
from urllib.parse import parse_qsl, unquote

from pydantic import ValidationError

from quicksand.verify import lines
from quicksand.verify.lines import ACCEPTED, OK, Line, Status

TOKEN, SERVED_BY, REPLAYED = "X-Consistency-Token", "X-Served-By", "Idempotent-Replayed"
CURRENCY = "EUR"  # of a product that names none


@dataclass(frozen=True)
class Exchange:
    """A request and its answer; `answer` is the JSON document, `None` where there was none.

    `headers` are the answer's. `token`: the request carried the consistency token of all answers before.
    """

    method: str
    path: str
    sent: float
    at: float
    status: Status
    answer: Any = None
    body: Any = None
    customer: str | None = None
    key: str | None = None
    token: bool = False
    headers: Mapping[str, str] | None = None

    @property
    def line(self) -> Line | None:
        """The line for it; `None` for what promises and shows nothing that is checked.

        Raises `ValidationError` where an answer is not what the shop promises.
        """
        kind: type[Line]
        path, _, query = self.path.partition("?")
        match self.method, path.strip("/").split("/"):
            case "POST", ["orders"] if self.key and self.customer and (order := self._order):
                kind, asked = lines.Placed, order
            case "POST", ["orders", order_id, "cancel"]:
                kind, asked = lines.Cancelled, {"order_id": order_id}
            case "GET", ["orders", order_id]:
                kind, asked = lines.OrderSeen, {"order_id": order_id}
            case "PUT", ["products", sku] if isinstance(self.body, dict):
                kind, asked = lines.ProductPut, {"currency": CURRENCY, **self.body, "sku": unquote(sku)}
            case "GET", ["products", sku]:
                kind, asked = lines.ProductSeen, {"sku": unquote(sku)}
            case "GET", ["products", sku, "stock"]:
                kind, asked = lines.StockSeen, {"sku": unquote(sku)}
            case "GET", parts if self._said and (overview := self._overview(parts, query)) is not None:
                kind, asked = lines.Overview, overview
            case _:
                return None
        known = self._told | asked
        try:
            return kind(**{field.name: known[field.name] for field in fields(kind) if field.name in known})
        except ValidationError:
            if self.status in (OK, ACCEPTED):
                raise
            return None  # the request was wrong

    def _overview(self, path: list[str], query: str) -> dict[str, Any] | None:
        """The fields that are not in the response under their own names; `None` for another path."""
        match path:
            case ["orders"]:
                return {}
            case ["orders", order_id, "timeline"]:
                parts = {name: self._said.get(name) or () for name in ("payments", "notifications")}  # null if missing
                return {"order_id": order_id, "orders": [self._said.get("order")], **parts}
            case ["payments" | "notifications"]:
                return {"order_id": dict(parse_qsl(query)).get("order_id")}
        return None

    @property
    def _order(self) -> dict[str, Any]:
        """What is ordered; nothing where the body is no order: what is wrong with it is not verify's affair."""
        try:
            items = {line["sku"]: line["quantity"] for line in self.body["items"]}
            card = {"email": self.body["email"], "payment_token": self.body["payment_token"]}
        except (TypeError, KeyError):
            return {}
        return {"key": self.key, "items": items, **card}

    @property
    def _said(self) -> dict[str, Any]:
        """The document of a successful response."""
        return self.answer if self.status in (OK, ACCEPTED) and isinstance(self.answer, dict) else {}

    @property
    def _told(self) -> dict[str, Any]:
        """What any line may hold of an exchange, with all that its answer says."""
        said, headers = self._said, self.headers or {}
        return {
            **said,
            "sent": self.sent,
            "at": self.at,
            "status": self.status,
            "customer": self.customer or "(nobody)",
            "token": self.token,
            "order_id": said.get("id"),
            "order": said if "id" in said else None,
            "shown": None if said.get("status") is None else str(said["status"]),
            "served_by": headers.get(SERVED_BY),
            "replayed": headers.get(REPLAYED) == "true",
        }
