"""The emails' content, from Jinja templates: `KIND.txt` has the subject and the text.

The HTML part is `KIND.html`, or else the text inside `layout.html`.
"""

import traceback
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import NamedTuple
from uuid import UUID

from jinja2 import (
    Environment,
    FunctionLoader,
    StrictUndefined,
    TemplateNotFound,
    TemplateSyntaxError,
)

from chassis.values import amount
from quicksand_email.kinds import Catalog
from quicksand_email.message import DEFAULT_SENDER, Attachment, Mail, Sender, write

DEFAULTS = Path(__file__).with_name("mails")
LAYOUT = "layout.html"
FROM_TEXT = "(from the text).html"
FROM_TEXT_SOURCE = """{% extends "layout.html" -%}
{% block heading %}{{ subject }}{% endblock -%}
{% block message %}{% for line in _lines %}{{ line | urlize }}{% if not loop.last %}<br>
{% endif %}{% endfor %}{% endblock %}"""
SOFT_BREAK = "\v"  # Jinja's filters treat it like a line feed, but it does not end the subject line


class BrokenTemplateError(Exception):
    """A template cannot be used. The message is one sentence, which names the file and the line."""


class Content(NamedTuple):
    subject: str
    text: str
    html: str | None


def money(cents: int, currency: str, decimals: int | None = None) -> str:
    """Format an amount: 12345 is `123.45 EUR` or `12345 JPY`."""
    return amount(cents, currency, decimals)


class Templates:
    """The email templates. A file in `custom_directory` replaces the service's built-in one of the same name.

    That directory may be relative to the service's package. Files are read once.
    The constructor renders every kind of email with sample values, so that `BrokenTemplateError` is raised at startup.
    """

    def __init__(self, catalog: Catalog, custom_directory: Path | str = "") -> None:
        self.catalog, kinds = catalog, catalog.names
        files = _files(DEFAULTS) | _files(catalog.directory)
        custom = _files(catalog.directory.parent / custom_directory) if custom_directory else {}
        known = {*files, *(f"{kind}.html" for kind in kinds)}
        for name, file in custom.items():
            if name not in known and not name.startswith("_"):
                advice = f"name it after one of {', '.join(kinds)}, or begin its name with _"
                raise BrokenTemplateError(f"the email template {file} would never be used: {advice}")
            # Drop the built-in HTML, which mail clients would show instead of the custom text.
            if name.removesuffix(".txt") in kinds:
                files.pop(f"{file.stem}.html", None)
        self._sources = {name: (_read(file), str(file), None) for name, file in (files | custom).items()}
        self._sources[FROM_TEXT] = (FROM_TEXT_SOURCE, FROM_TEXT, None)
        # The built-in layout has another brand, so a custom text gets only a custom layout.
        framed = files | custom if LAYOUT in custom else files.keys() - custom.keys()
        self._html: dict[str, str] = {kind: FROM_TEXT for kind in kinds if f"{kind}.txt" in framed}
        self._html |= {kind: f"{kind}.html" for kind in kinds if f"{kind}.html" in self._sources}
        self._environment = Environment(  # noqa: S701  for plain text
            loader=FunctionLoader(self._sources.get),
            undefined=StrictUndefined,
            keep_trailing_newline=True,
            auto_reload=False,
        )
        # The part decides on escaping, and not the file, because both parts may include the same piece.
        self._escaping = self._environment.overlay(autoescape=True)
        for name in self._sources:
            try:
                self._environment.get_template(name)
            except TemplateSyntaxError as error:
                raise self._explained(name, error) from error
        built_in = {catalog.subject_field: UUID(int=0), "email": "customer@example.com", "money": money}
        for kind in kinds:
            for sample in catalog.samples[kind] or [{}]:
                if reserved := sorted(sample.keys() & catalog.built_in_variables):
                    raise BrokenTemplateError(
                        f"the service sets the variable {reserved[0]} itself: rename that of {kind}"
                    )
                self.render(kind, {**sample, **built_in})

    def render(self, kind: str, variables: dict[str, object]) -> Content:
        """Render one kind of email. Values are escaped in the HTML part. Raises `BrokenTemplateError`."""
        text_name = f"{kind}.txt"
        first, rest = self._split(text_name, variables)
        gap, _, text = rest.partition("\n")
        if not (subject := " ".join(first.splitlines()).strip()) or gap.strip():
            reason = "the first line must be the subject, and the second one empty"
            raise _broken(self._sources[text_name][1], 2 if subject else 1, reason)
        if (html_name := self._html.get(kind)) is None:
            return Content(subject, text, None)
        lines = {"_lines": text.strip().splitlines()} if html_name == FROM_TEXT else {}
        return Content(subject, text, self._render(html_name, {**variables, **lines, "subject": subject}))

    def _split(self, name: str, variables: dict[str, object]) -> tuple[str, str]:
        """Render a text, and split it at the template's first line break. One inside a value does not count."""
        text = self._render(name, variables)
        if (softened := {key: _softened(value) for key, value in variables.items()}) != variables:
            # This rendering fails or differs only if the template itself looks for line feeds in the value.
            with suppress(BrokenTemplateError):
                line = self._render(name, softened).partition("\n")[0]
                if text.replace("\n", SOFT_BREAK).startswith(line):
                    return line, text[len(line) + 1 :]
        first, _, rest = text.partition("\n")
        return first, rest

    def _render(self, name: str, variables: dict[str, object]) -> str:
        try:
            environment = self._escaping if name.endswith(".html") else self._environment
            return environment.get_template(name).render(variables)
        except Exception as error:  # an expression in a template can raise anything
            raise self._explained(name, error) from error

    def _explained(self, name: str, error: Exception) -> BrokenTemplateError:
        """Build an error that names the mistake's file and line: the last template frame in Jinja's traceback."""
        if name not in self._sources:
            return BrokenTemplateError(f"the email template {self.catalog.directory / name} is missing: write it")
        if isinstance(error, TemplateSyntaxError):
            return _broken(error.filename, error.lineno, error.message)
        files = {file for _, file, _ in self._sources.values()}
        places = [(frame.f_code.co_filename, line) for frame, line in traceback.walk_tb(error.__traceback__)]
        file, line = next((place for place in reversed(places) if place[0] in files), (self._sources[name][1], 1))
        return _broken(file, line, f"there is no template {error}" if isinstance(error, TemplateNotFound) else error)


def _softened(value: object) -> object:
    if isinstance(value, dict):
        return {_softened(key): _softened(each) for key, each in value.items()}
    if isinstance(value, list):
        return [*map(_softened, value)]
    return value.replace("\n", SOFT_BREAK) if isinstance(value, str) else value


def _broken(file: object, line: int, reason: object) -> BrokenTemplateError:
    return BrokenTemplateError(f"the email template {file}, line {line}, is wrong: {' '.join(str(reason).split())}")


def _files(directory: Path) -> dict[str, Path]:
    """Return the template files by name. Skip hidden files, which belong to an editor or the operating system."""
    try:
        visible = (file for file in sorted(directory.iterdir()) if not file.name.startswith("."))
        return {file.name: file for file in visible if file.suffix.lower() in (".txt", ".html", ".htm")}
    except OSError as error:
        advice = "correct QS_MAIL_TEMPLATES_DIR, or the directory's mode"
        raise BrokenTemplateError(
            f"the email templates in {directory} cannot be read ({error.strerror}): {advice}"
        ) from error


def _read(file: Path) -> str:
    try:
        return file.read_text(encoding="utf-8-sig")
    except OSError as error:
        raise BrokenTemplateError(
            f"the email template {file} cannot be read ({error.strerror}): correct its mode"
        ) from error
    except UnicodeDecodeError as error:
        raise _broken(file, error.object.count(b"\n", 0, error.start) + 1, "save the file as UTF-8") from error


def compose(
    id_: UUID,
    *,
    template: str,
    email: str,
    templates: Templates,
    decimals: int | None = None,
    sender: Sender = DEFAULT_SENDER,
    mail_from: str = "",
    reply_to: str = "",
    variables: Mapping[str, object] | None = None,
    attachments: Sequence[Attachment] = (),
    **fields: object,
) -> Mail:
    """Render and encode an email. `id_` determines the Message-ID, so a retry has the same one.

    The templates get `variables` and `fields`. `decimals` overrides the currency's number of decimals in amounts.
    Raises `BrokenTemplateError`, and `ValueError` for an invalid address.
    """
    values = {**(variables or {}), **fields, "email": email, "money": partial(money, decimals=decimals)}
    content = templates.render(template, values)
    shown = sender.showing(mail_from, reply_to) if mail_from or reply_to else sender
    return Mail(email, write(id_, email, *content, sender=shown, attachments=attachments), sender.author.address)
