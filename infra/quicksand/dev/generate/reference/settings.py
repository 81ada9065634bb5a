"""Collects the settings for the reference: each process's from its `Settings` class, and the stack's from .env."""

import importlib
import re
from collections.abc import Iterator
from dataclasses import dataclass

from pydantic import BaseModel
from pydantic.fields import FieldInfo

from chassis.runtime import SettingsGroup
from quicksand.base import simulators, text
from quicksand.base.checkout import CHECKOUT
from quicksand.base.services import SERVICES

SIMULATORS = tuple(simulators.SIMULATORS)
PREFIX = "QS_"
REQUIRED = "required"
OWN = "per service"  # shown as the default if the processes have different defaults
LINE = re.compile(r"(?:export )?(?P<name>\w+)=(?P<value>.*)")


@dataclass(frozen=True)
class Setting:
    """An environment variable. `readers` are the processes that read it."""

    name: str
    default: str
    meaning: str
    readers: tuple[str, ...] = ()


def of_processes() -> list[Setting]:
    """Return the settings of all services and simulators, in the order of their declaration."""
    found: dict[str, Setting] = {}
    for process in (*SERVICES, *SIMULATORS):
        for name, default, meaning in _fields(importlib.import_module(f"{process}.settings").Settings, PREFIX):
            known = found.get(name, Setting(name, default, meaning))
            same = default if default == known.default else OWN
            found[name] = Setting(name, same, known.meaning, (*known.readers, process))
    return list(found.values())


def of_stack() -> list[Setting]:
    """Return the settings in .env, except image names. The comment or heading above a setting is its description."""
    found, heading, meaning = [], "", ""
    for line in text.read(CHECKOUT / ".env").splitlines():
        if line.startswith("# -- "):
            heading = line.removeprefix("# -- ")
        elif line.startswith("# "):
            meaning = f"{meaning} {line.removeprefix('# ')}".strip()
        elif setting := LINE.fullmatch(line):
            if not setting["name"].startswith("IMAGE_"):
                found.append(Setting(setting["name"], setting["value"], meaning or heading))
            meaning = ""
        else:
            heading = meaning = ""
    return found


def _fields(model: type[BaseModel], prefix: str) -> Iterator[tuple[str, str, str]]:
    """Yield (variable, default, description) for each field. Variables of a nested group get its name as prefix."""
    for name, field in model.model_fields.items():
        group = field.annotation
        if isinstance(group, type) and issubclass(group, SettingsGroup):
            known = field.default.model_dump(exclude_unset=True) if isinstance(field.default, group) else {}
            for variable, default, meaning in _fields(group, f"{prefix}{name}_".upper()):
                own = variable.removeprefix(f"{prefix}{name}_".upper()).lower()
                yield variable, str(known.get(own, default)), meaning
        else:
            alias = field.validation_alias
            variable = alias if isinstance(alias, str) else f"{prefix}{name}".upper()
            yield variable, _default(field), field.description or ""


def _default(field: FieldInfo) -> str:
    if field.is_required():
        return REQUIRED
    if field.default_factory or field.default in {None, ""}:
        return ""
    return f"{field.default:g}" if isinstance(field.default, float) else str(field.default)
