"""The emails' content, from Jinja templates: `KIND.txt` has the subject and the text, `KIND.html` the HTML part."""

import codecs
import traceback
from collections.abc import Mapping, Sequence
from functools import cache, partial
from pathlib import Path
from typing import NamedTuple, get_args
from uuid import UUID

from jinja2 import (
    Environment,
    FunctionLoader,
    StrictUndefined,
    TemplateNotFound,
    TemplateSyntaxError,
    select_autoescape,
)

from chassis.values import amount
from notification.mapping import SAMPLES, Kind
from notification.message import DEFAULT_SENDER, Attachment, Mail, Sender, write

BUILT_IN = Path(__file__).with_name("mails")
SAMPLE = {"order_id": UUID(int=0), "email": "customer@example.com"}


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
    """The email templates. A file in `directory` replaces the built-in one of the same name. Files are read once.

    The constructor renders every kind of email with sample values, so that `BrokenTemplateError` is raised at startup.
    """

    def __init__(self, directory: Path | None = None) -> None:
        kinds: tuple[Kind, ...] = get_args(Kind)
        files, custom = _files(BUILT_IN), _files(directory) if directory else {}
        known = {*files, *(f"{kind}.html" for kind in kinds)}
        for name, file in custom.items():
            if name not in known and not name.startswith("_"):
                advice = f"name it after one of {', '.join(kinds)}, or begin its name with _"
                raise BrokenTemplateError(f"the email template {file} would never be used: {advice}")
            # Drop the built-in HTML, which mail clients would show instead of the custom text.
            if name.removesuffix(".txt") in kinds:
                files.pop(f"{file.stem}.html", None)
        self._sources = {name: (_read(file), str(file), None) for name, file in (files | custom).items()}
        self._environment = Environment(
            loader=FunctionLoader(self._sources.get),
            undefined=StrictUndefined,
            autoescape=select_autoescape(["html", "htm"]),
            keep_trailing_newline=True,
            auto_reload=False,
        )
        for name in self._sources:
            try:
                self._environment.get_template(name)
            except TemplateSyntaxError as error:
                raise self._explained(name, error) from error
        for kind in kinds:
            for sample in SAMPLES.get(kind) or [{}]:
                if reserved := sorted(sample.keys() & {*SAMPLE, "money", "subject"}):
                    raise BrokenTemplateError(
                        f"the service sets the variable {reserved[0]} itself: rename that of {kind}"
                    )
                self.render(kind, {**sample, **SAMPLE, "money": money})

    def render(self, kind: str, variables: dict[str, object]) -> Content:
        """Render one kind of email. Values are escaped in the HTML part. Raises `BrokenTemplateError`."""
        text_name, html_name = f"{kind}.txt", f"{kind}.html"
        first, _, rest = self._render(text_name, variables).partition("\n")
        gap, _, text = rest.partition("\n")
        if not (subject := first.strip()) or gap.strip():
            reason = "the first line must be the subject, and the second one empty"
            raise _broken(self._sources[text_name][1], 2 if subject else 1, reason)
        html = self._render(html_name, {**variables, "subject": subject}) if html_name in self._sources else None
        return Content(subject, text, html)

    def _render(self, name: str, variables: dict[str, object]) -> str:
        try:
            return self._environment.get_template(name).render(variables)
        except Exception as error:  # an expression in a template can raise anything
            raise self._explained(name, error) from error

    def _explained(self, name: str, error: Exception) -> BrokenTemplateError:
        """Build an error that names the mistake's file and line: the last template frame in Jinja's traceback."""
        if name not in self._sources:
            return BrokenTemplateError(f"the email template {BUILT_IN / name} is missing: write it")
        if isinstance(error, TemplateSyntaxError):
            return _broken(error.filename, error.lineno, error.message)
        files = {file for _, file, _ in self._sources.values()}
        places = [(frame.f_code.co_filename, line) for frame, line in traceback.walk_tb(error.__traceback__)]
        file, line = next((place for place in reversed(places) if place[0] in files), (self._sources[name][1], 1))
        return _broken(file, line, f"there is no template {error}" if isinstance(error, TemplateNotFound) else error)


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
    """Read a file in UTF-8, or in UTF-16 with a byte order mark, as editors on Windows may save it."""
    try:
        content = file.read_bytes()
        return content.decode(
            "utf-16" if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8-sig"
        )
    except OSError as error:
        raise BrokenTemplateError(
            f"the email template {file} cannot be read ({error.strerror}): correct its mode"
        ) from error
    except UnicodeDecodeError as error:
        raise _broken(file, error.object.count(b"\n", 0, error.start) + 1, "save the file as UTF-8") from error


_built_in = cache(Templates)


def compose(
    id_: UUID,
    *,
    template: str,
    email: str,
    decimals: int | None = None,
    templates: Templates | None = None,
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
    content = (templates or _built_in()).render(template, values)
    shown = sender.showing(mail_from, reply_to) if mail_from or reply_to else sender
    return Mail(email, write(id_, email, *content, sender=shown, attachments=attachments), sender.author.address)
