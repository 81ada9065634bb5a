"""Writes and reads the JSON of events, effects (durable jobs) and timers, so that a field arrives as it was sent.

The format is that of `model_dump_json`, except for secrets and some floats, which that method would lose. Whether other
fields survive depends on their values. So each payload is parsed again right after writing, as a check. The check is
skipped for a *plain* payload: one whose types and values are known to survive.
"""

import math
import re
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import fields, is_dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin
from uuid import UUID

import pydantic
from pydantic import AliasChoices, AliasPath, BaseModel, ConfigDict, RootModel, TypeAdapter, ValidationError
from pydantic.fields import FieldInfo
from pydantic_core import from_json, to_json, to_jsonable_python

# Validation errors are logged and stored, so they must not contain the input, which may be personal data.
MODEL = ConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True, validate_by_name=True)
PLAIN = (str, int, bool, NoneType, UUID, Decimal, datetime, date, time, timedelta, Literal)
PLAIN_CONFIG = {*MODEL, "validate_by_alias", "populate_by_name", "from_attributes", "title", "json_schema_extra"}
MAX_PLAIN_FLOAT = 1e15  # larger floats may be written with an exponent
SECRETS = (pydantic.Secret, pydantic.SecretStr, pydantic.SecretBytes)
SERIALIZERS = (pydantic.PlainSerializer, pydantic.WrapSerializer)
SEQUENCES = (list, tuple, deque)
NUL = re.compile(r"(?<!\\)(?:\\\\)*\\u0000")
STRING_OR_LARGE_FLOAT = re.compile(r'"(?:[^"\\]++|\\.)*+"|(\d[\d.]*+e\+?\d+)')

Check = Callable[[Any], bool]


class ChangedValueError(ValueError):
    """A field would not arrive as it was sent. The message names the field and the repair."""


def written_keys(model: type[BaseModel]) -> list[str]:
    """Return the keys of this model's JSON."""
    aliases = {name: field.serialization_alias for name, field in model.model_fields.items() if not field.exclude}
    aliases |= {name: field.alias for name, field in model.model_computed_fields.items()}
    by_alias = model.model_config.get("serialize_by_alias")
    return [alias if alias and by_alias else name for name, alias in aliases.items()]


def read_keys(name: str, field: FieldInfo) -> list[str]:
    """Return the keys from which this field is read. The first key that is present is used."""
    alias = field.validation_alias
    choices = alias.choices if isinstance(alias, AliasChoices) else [alias] if alias else []
    keys = [str(each.path[0]) if isinstance(each, AliasPath) else each for each in choices]
    return keys if name in keys else [*keys, name]


def dump(payload: BaseModel) -> str:
    """Serialize the payload as JSON for a `jsonb` column, with secrets in clear text.

    Raises `ValueError` that names a field which cannot be stored, or which would not arrive as it was sent.
    """
    model, plain = type(payload), _is_plain(payload)
    try:
        text = _write(payload, plain=plain)
    except ValueError:
        for name in model.model_fields:
            try:
                _write(payload, plain=plain, include={name})
            except ValueError as error:
                raise ValueError(
                    f"{model.__name__}.{name} cannot be stored as JSON ({error}): send text, or `Base64Bytes`"
                ) from None
        raise
    if not plain and (loss := next(_read_back(payload, text), None)):
        raise ChangedValueError(loss)
    return text


def parse[ModelT: BaseModel](model: type[ModelT], data: str | dict[str, Any]) -> ModelT:
    """Read a payload from JSON, given as text or as a dict. Raises `ValidationError`."""
    try:
        if isinstance(data, str):
            return model.model_validate_json(data, by_name=True)
        return model.model_validate(data, by_name=True)
    except ValidationError as error:
        mended = from_json(data if isinstance(data, str) else to_json(data))
        own = {key for each in nested_models(model) for key in written_keys(each)}
        for each in error.errors():
            parent, key = _locate(mended, each["loc"])
            if each["type"] == "extra_forbidden" and key == each["loc"][-1] and key in own:  # drop computed fields
                del parent[key]
            elif each["type"] == "json_type" and key is not None:  # a `Json` field is written as its parsed value
                parent[key] = to_json(each["input"]).decode()
    return model.model_validate_json(to_json(mended), by_name=True)  # strict fields accept time strings only in JSON


def _locate(data: Any, location: tuple[int | str, ...]) -> tuple[Any, int | str | None]:
    """Return the container and key at an error's location. Steps that name a union's member are skipped."""
    parent, key = None, None
    for step in location:
        if step in (data if isinstance(data, dict) else range(len(data)) if isinstance(data, list) else ()):
            parent, key, data = data, step, data[step]
    return parent, key


def _write(payload: BaseModel, *, plain: bool, **options: Any) -> str:
    text = payload.model_dump_json(**options)
    if not plain:
        text = to_json(_restore(payload, from_json(text), MODEL), inf_nan_mode="strings").decode()
        # Write large floats without an exponent, because `jsonb` would return 1e30 as an integer.
        text = STRING_OR_LARGE_FLOAT.sub(lambda found: f"{Decimal(found[1]):.1f}" if found[1] else found[0], text)
    if "\\u0000" in text and NUL.search(text):
        raise ValueError("Postgres rejects the character U+0000")
    return text


def _restore(value: Any, data: Any, config: ConfigDict) -> Any:
    """Put the secrets and floats that Pydantic has replaced back into `data`, the parsed JSON of `value`."""
    if _is_json(_own_values(value) if isinstance(value, BaseModel) else value):
        return data  # the value contains no secret, and no float that Pydantic replaces
    if isinstance(value, SECRETS) and data in (str(value), "**********"):
        return _json_of(value.get_secret_value(), config)
    if isinstance(value, float) and data is None and not math.isfinite(value):
        return value
    if isinstance(value, RootModel):
        return _restore(value.root, data, value.model_config)
    if isinstance(value, (*SEQUENCES, set, frozenset)) and isinstance(data, list) and len(value) == len(data):
        return [_restore(item, written, config) for item, written in zip(value, data, strict=True)]
    if isinstance(data, dict):
        config = getattr(value, "model_config", config)
        for name, item in (_members(value) or {}).items():
            field = _fields(value).get(name)
            key = field.serialization_alias if field and name not in data else name
            # A custom serializer may mask on purpose.
            if key in data and not (field and _has_field_serializer(value.__class__, name)):
                data[key] = _restore(item, data[key], config)
    return data


def _json_of(value: Any, config: ConfigDict) -> Any:
    mode = config.get("ser_json_bytes", "utf8")
    return _restore(value, to_jsonable_python(value, by_alias=False, bytes_mode=mode, serialize_unknown=True), config)


def _fields(value: Any) -> Mapping[str, FieldInfo]:
    return getattr(type(value), "__pydantic_fields__", {})


def _own_values(model: BaseModel) -> dict[str, Any]:
    return vars(model) | (model.model_extra or {})


def _members(value: Any) -> dict[str, Any] | None:
    """Return the members of a value that is an object in JSON, and `None` for any other value."""
    if isinstance(value, BaseModel):
        return {name: getattr(value, name, None) for name in _fields(value)} | (value.model_extra or {})
    if is_dataclass(value):
        return {field.name: getattr(value, field.name) for field in fields(value)}
    if isinstance(value, Mapping):
        return {key if isinstance(key, str) else _text(key).strip('"'): item for key, item in value.items()}
    return None


def _text(value: Any) -> str:
    return to_json(_json_of(value, ConfigDict(ser_json_bytes="hex")), inf_nan_mode="strings").decode()


def _read_back(payload: BaseModel, text: str) -> Iterator[str]:
    """Yield a message for each field that changes, or cannot be read, when `text` is parsed."""
    model, stored = type(payload), isinstance(payload, StoredPayload)
    try:
        got = parse(model, text if stored else {**from_json(text), "subject": vars(payload)["subject"]})
    except ValidationError as error:
        first = error.errors()[0]
        # Consumers read an event with their own classes. If a field is missing or has a custom serializer, the producer
        # may have shaped the JSON for those classes.
        if stored or not (first["type"] == "missing" or any(map(_has_serializers, nested_models(model)))):
            path = ".".join(map(str, (model.__name__, *first["loc"][:1])))
            yield f"{path} cannot be read back from its JSON ({first['msg']}): change its type or its value"
    except Exception as error:  # noqa: BLE001  a validator may raise anything
        if stored:  # events are exempt: the producer's validators never see the JSON
            yield (
                f"{model.__name__} cannot be read back from its JSON ({type(error).__name__}):"
                " its validators must also accept what it writes"
            )
    else:
        sent = _own_values(payload)
        if not (_is_json(sent) and sent == _own_values(got)):  # equal plain values need no comparison by field
            yield from _losses(payload, got, model.__name__, None)
        return
    yield from _read_back_models(payload, from_json(text))


def _read_back_models(event: BaseModel, data: dict[str, Any]) -> Iterator[str]:
    """Check the models inside an event that its own class cannot parse as a whole."""
    for name, field in type(event).model_fields.items():
        key = name if name in data else field.serialization_alias
        if key in data and (adapter := _adapter(type(event), name)):
            try:
                got = adapter.validate_json(to_json(data[key]), by_name=True)
            except Exception:  # noqa: BLE001, S112  this field is the one that only the consumers' classes read
                continue
            yield from _losses(getattr(event, name), got, f"{type(event).__name__}.{name}", field.annotation)


@cache
def _adapter(model: type[BaseModel], name: str) -> TypeAdapter[Any] | None:
    """Return a parser for a field that holds models and has no custom serializer."""
    annotation: Any = model.model_fields[name].annotation
    has_models = any(isinstance(each, type(BaseModel)) for each in _parts(annotation))
    return TypeAdapter(annotation) if has_models and not _has_serializer(model, name) else None


def _losses(sent: Any, got: Any, path: str, annotation: Any) -> Iterator[str]:  # noqa: C901  a branch for each shape
    """Yield a message for each difference between two values. Messages contain neither values nor keys."""
    before, after = _members(sent), _members(got)
    retyped = f"{path} is sent as {type(sent).__name__} and would arrive as {type(got).__name__}"
    parts = [*_parts(annotation)]
    if not isinstance(sent, type(got)) and sent != got and any(map(_is_choice, parts)) and Any not in parts:
        yield f"{retyped}: declare one type, or a discriminated union"
    elif before is not None and after is not None:
        for name, item in before.items():
            field = _fields(sent).get(name)
            if field and (field.exclude or field.exclude_if or _has_serializer(type(sent), name)):
                continue
            if name in after:
                inner = (f"{path}.{name}", field.annotation) if field else (path, annotation)
                yield from _losses(item, after[name], *inner)
            elif not isinstance(got, Mapping):
                yield f"{retyped}, without {name}: declare that class, or convert the value"
            elif isinstance(sent, Mapping) and (len(sent) != len(got) or any(isinstance(k, SECRETS) for k in sent)):
                yield f"{path} would lose a key: use strings as keys"
    elif isinstance(sent, SEQUENCES) and isinstance(got, SEQUENCES) and len(sent) == len(got):
        for item, read in zip(sent, got, strict=True):
            yield from _losses(item, read, path, annotation)
    # Report only values of the same type, because an untyped value is expected to arrive as plain JSON. Compare the
    # JSON too, because NaN, and a time in DST's repeated hour, do not equal their own copy.
    elif type(sent) is type(got) and (sent != got) is True and _text(sent) != _text(got):
        yield f"{path} would arrive with another value: its validators and aliases must not change what was written"


def _parts(annotation: Any) -> Iterator[Any]:
    """Yield an annotation, and all that are nested in it."""
    yield annotation
    if get_origin(annotation) is not Literal:
        for each in get_args(annotation):
            yield from _parts(each)


def _is_choice(annotation: Any) -> bool:
    """Whether the annotation is a union of several types, not counting `None`."""
    members = get_args(annotation) if get_origin(annotation) in (Union, UnionType) else ()
    return sum(each is not NoneType for each in members) > 1


def nested_models(model: type[BaseModel]) -> list[type[BaseModel]]:
    """Return this model, and all that are nested in it."""
    found = [model]
    for each in found:
        parts = [part for field in each.model_fields.values() for part in _parts(field.annotation)]
        found.extend(part for part in parts if isinstance(part, type(BaseModel)) and part not in found)
    return found


@cache
def _has_field_serializer(model: Any, name: str) -> bool:
    methods = model.__pydantic_decorators__.field_serializers.values()
    annotated = _parts(model.__pydantic_fields__[name].rebuild_annotation())
    return any({name, "*"} & {*each.info.fields} for each in methods) or any(
        isinstance(each, SERIALIZERS) for each in annotated
    )


def _has_serializer(model: Any, name: str) -> bool:
    """Whether the class has its own code that may write this field."""
    encoders = getattr(model, "model_config", {}).get("json_encoders")
    return bool(encoders or model.__pydantic_decorators__.model_serializers) or _has_field_serializer(model, name)


def _has_serializers(model: type[BaseModel]) -> bool:
    return any(_has_serializer(model, name) for name in model.model_fields)


def _has_validators(model: type[BaseModel]) -> bool:
    return bool(model.__pydantic_decorators__.field_validators or model.__pydantic_decorators__.model_validators)


def _is_plain(payload: BaseModel) -> bool:
    """Whether this payload is known to survive `model_dump_json`."""
    checks = _checks(type(payload))
    if not checks:
        return checks is not None
    return all(check(getattr(payload, name, None)) for name, check in checks.items())


@cache
def _checks(model: type[BaseModel]) -> dict[str, Check] | None:
    """Return a check for each field that is plain only for some values; `None` if the model is never plain."""
    config, declared = model.model_config, model.model_fields
    if config.keys() - PLAIN_CONFIG or config.get("extra") == "allow" or model.model_computed_fields:
        return None
    if _has_validators(model) or _has_serializers(model) or any(each.validation_alias for each in declared.values()):
        return None
    return {name: check for name, field in declared.items() if (check := _check(field.rebuild_annotation()))}


def _check(annotation: Any) -> Check | None:  # noqa: PLR0911  a branch for each shape
    """Return a function that tells whether a value of this type is plain; `None` if all values are."""
    kind, args = get_origin(annotation) or annotation, get_args(annotation)
    if kind in PLAIN or (isinstance(kind, type(Enum)) and all(type(each.value) in (str, int) for each in kind)):
        return None
    if kind in (float, Any):
        return _is_json
    if kind is Annotated and _only_constrains(args[1:]):
        return _check(args[0])
    if isinstance(kind, type(BaseModel)):
        return lambda value: type(value) is kind and _is_plain(value)
    if kind in (Union, UnionType) and not _is_choice(annotation):
        inner = _check(next(each for each in args if each is not NoneType))
        return inner and (lambda value: value is None or inner(value))
    if (kind in (list, set, frozenset) and args) or (kind is tuple and args[1:] == (...,)):
        item = _check(args[0])
        return item and (lambda value: type(value) is kind and all(map(item, value)))
    if kind is dict and args and args[0] in (str, int, UUID):
        member = _check(args[1])
        return member and (lambda value: type(value) is dict and all(map(member, value.values())))
    return lambda _: False


def _only_constrains(metadata: Iterable[Any]) -> bool:
    """Whether these arguments of `Annotated` add no code that validates or serializes."""
    flat = (part for each in metadata for part in (each.metadata if isinstance(each, FieldInfo) else [each]))
    return not any(hasattr(each, "__get_pydantic_core_schema__") for each in flat)


def _is_json(value: Any) -> bool:
    if type(value) is dict:
        return all(type(key) is str and _is_json(item) for key, item in value.items())
    if type(value) is list:
        return all(map(_is_json, value))
    return abs(value) < MAX_PLAIN_FLOAT if type(value) is float else type(value) in PLAIN


class StoredPayload(BaseModel):
    """The base of payloads that one class both writes and reads. Declaring an unreadable field raises `TypeError`."""

    model_config = MODEL

    @classmethod
    def __pydantic_on_complete__(cls) -> None:
        if any(_has_validators(model) or _has_serializers(model) for model in nested_models(cls)):
            return  # custom code may supply or rename a field, so leave the check to `dump`
        for model in nested_models(cls):
            written = written_keys(model)
            for name, field in model.model_fields.items():
                if {*read_keys(name, field)}.isdisjoint(written) and (field.is_required() or not field.exclude):
                    advice = "remove `exclude`, or give it a default" if field.exclude else "give it one `alias`"
                    raise TypeError(f"{model.__name__}.{name} cannot be read from a stored {cls.__name__}: {advice}")
