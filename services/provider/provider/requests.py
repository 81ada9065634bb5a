"""Request models and their parsing. Invalid input raises a `Problem` that names the field."""

import re
from collections.abc import Iterable
from datetime import UTC, date, datetime
from hashlib import blake2b
from secrets import token_hex
from typing import Annotated, Any, Literal
from urllib.parse import parse_qsl

from pydantic import AwareDatetime, BaseModel, ConfigDict, Field, ValidationError
from starlette.requests import ClientDisconnect, Request

from provider import cards
from provider.charges import Charge
from provider.problems import Problem

BODY_LIMIT_BYTES = 64 * 1024
AMOUNT_LIMIT_CENTS = 10**12
KEY = re.compile(r"[A-Za-z0-9][A-Za-z0-9._:-]{0,127}")

Timestamp = Annotated[AwareDatetime, Field(ge=datetime(1970, 1, 1, tzinfo=UTC), le=datetime(9999, 1, 1, tzinfo=UTC))]


class ChargeRequest(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid", strict=True)

    amount_cents: Annotated[int, Field(gt=0, le=AMOUNT_LIMIT_CENTS)]
    currency: Annotated[str, Field(pattern=r"^[A-Z]{3}$")]
    payment_token: Annotated[str, Field(min_length=1, max_length=255)]
    save_card: bool = False
    off_session: bool = False
    hold: bool = False

    def of(self, key: str, id_: str | None = None) -> Charge:
        """Build the requested charge. Its fingerprint tells a retry from a different request with the same key."""
        content = f"{self.amount_cents} {self.currency} {self.payment_token}"
        content += " save_card" * self.save_card + " off_session" * self.off_session + " hold" * self.hold
        id_ = id_ or f"ch_{token_hex(12)}"
        card = cards.token_of_saved_card(self.payment_token) if self.off_session else self.payment_token
        return Charge(
            key,
            amount_cents=self.amount_cents,
            currency=self.currency,
            decline_reason=cards.decline_reason(card),
            fingerprint=blake2b(content.encode(), digest_size=16).hexdigest(),
            id=id_,
            card=card if card in cards.STORED_WITH_CHARGE else None,
            card_to_save=cards.save(card, id_) if self.save_card else None,
            held_cents=self.amount_cents if self.hold else None,
        )


class CardRequest(ChargeRequest):
    """Saves a card with a charge of 0."""

    amount_cents: Literal[0] = 0
    currency: Literal["XXX"] = "XXX"
    save_card: Literal[True] = True
    off_session: Literal[False] = False
    hold: Literal[False] = False


class RefundRequest(BaseModel):
    """The body of a refund or a capture. No amount means all that is left of the charge, or all that is held."""

    model_config = ConfigDict(frozen=True, extra="forbid", strict=True)

    amount_cents: Annotated[int, Field(gt=0, le=AMOUNT_LIMIT_CENTS)] | None = None


class DisputeRequest(BaseModel):
    """The new status of a charge's dispute."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    status: Literal["inquiry", "open", "won", "lost"]


class Decision(BaseModel):
    """The customer's decision on the bank's page."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    confirmed: bool


class LogQuery(BaseModel):
    """Paging through numbered rows. A negative `after` counts from the end: -50 selects the last 50."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    after: Annotated[int, Field(gt=-(2**63), lt=2**63)] = 0
    since: Timestamp | None = None  # the first page begins at this time
    limit: Annotated[int, Field(ge=1, le=10_000)] = 1000


class LedgerQuery(LogQuery):
    """Paging through the ledger. `day` selects the entries of one UTC day."""

    after: Annotated[int, Field(ge=0, lt=2**63)] = 0
    day: date | None = None


class Keys(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")

    keys: Annotated[list[str], Field(max_length=1000)]


class ChargesQuery(BaseModel):
    """Paging through the charges, ordered by key."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    after: Annotated[str, Field(max_length=128)] = ""
    limit: Annotated[int, Field(ge=1, le=10_000)] = 1000


def validate_key(text: str | None, field: str) -> str:
    """Validate a key: up to 128 letters, digits and `.`, `_`, `:`, `-`, so that it is safe in a URL path."""
    if text is None:
        raise Problem(400, f"{field} is missing", field)
    if not KEY.fullmatch(text):
        raise Problem(
            422, f"{field} must be 1 to 128 letters, digits or . _ : - and start with a letter or digit", field
        )
    return text


async def read_json[Model: BaseModel](request: Request, model: type[Model], *, optional: bool = False) -> Model:
    """Parse the JSON body. With `optional`, an empty body gives the model's defaults."""
    body = await _body(request)
    if optional and body.strip() in (b"", b"null", b"{}"):
        return model()
    if _media_type(request) != "application/json":
        raise Problem(415, "Content-Type must be application/json", "Content-Type")
    if request.headers.get("content-encoding", "identity").lower() != "identity":
        raise Problem(415, "Content-Encoding is not supported: send the body as it is", "Content-Encoding")
    return _validate(model, body)


def read_query[Model: BaseModel](request: Request, model: type[Model]) -> Model:
    """Parse the query parameters. An empty parameter counts as absent."""
    return _from_pairs(model, request.query_params.multi_items())


def is_form(request: Request) -> bool:
    return _media_type(request) == "application/x-www-form-urlencoded"


async def read_form[Model: BaseModel](request: Request, model: type[Model]) -> Model:
    """Parse the form's fields. An empty field counts as absent."""
    return _from_pairs(model, parse_qsl((await _body(request)).decode(errors="replace")))


def _media_type(request: Request) -> str:
    return request.headers.get("content-type", "").partition(";")[0].strip().lower()


def _from_pairs[Model: BaseModel](model: type[Model], pairs: Iterable[tuple[str, str]]) -> Model:
    given: dict[str, Any] = {}
    for name, value in pairs:
        if value and given.setdefault(name, value) != value:
            raise Problem(422, f"{name} has two different values: send one", name)
    return _validate(model, given)


async def _body(request: Request) -> bytes:
    parts = bytearray()
    try:
        async for part in request.stream():
            parts += part
            if len(parts) > BODY_LIMIT_BYTES:
                raise Problem(413, f"the body is larger than {BODY_LIMIT_BYTES} bytes")
    except ClientDisconnect:
        raise Problem(400, "the body is incomplete") from None
    return bytes(parts)


def _validate[Model: BaseModel](model: type[Model], given: bytes | dict[str, Any]) -> Model:
    try:
        return model.model_validate_json(given) if isinstance(given, bytes) else model.model_validate(given)
    except ValidationError as error:
        first = error.errors(include_url=False, include_input=False)[0]
        if first["type"] == "json_invalid":
            raise Problem(400, f"the body is not JSON: {first['ctx']['error']}") from None
        field = ".".join(str(part) for part in first["loc"]) or "body"
        raise Problem(422, f"{field}: {first['msg']}", field) from None
