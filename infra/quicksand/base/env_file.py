"""`.env` and `env_file` files, read as Docker Compose reads them.

python-dotenv has another dialect: it leaves `$NAME` and `$$` alone, and interpolates within single quotes. Calling
Compose itself would need Docker's command line, which may be missing: on the native runtime, or inside a container.
tests/runtimes/docker_compose/test_env_file.py compares this parser with `docker compose config`.
"""

import os
import re
from collections import ChainMap
from collections.abc import Iterator, Mapping
from pathlib import Path

from quicksand.base import home, text
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.files import write_atomically

FILE = CHECKOUT / ".env"
BLANKS = r"[^\S\n]*"
IGNORED = re.compile(r"(?:\s|#.*)*")
STATEMENT = re.compile(
    rf"""(?:export\s+)?(?P<name>[\w.\[\]-]+){BLANKS}
    (?: [=:]{BLANKS} (?: "(?P<double>(?:\\[\s\S]|[^"\\])*)"
                       | '(?P<single>(?:\\[\s\S]|[^'\\])*)'
                       | (?![^\S\n]|["'])(?P<bare>.*) )
      | (?P<inherited>\n|\Z) )""",
    re.VERBOSE,
)
ESCAPE = re.compile(r'\\(0[0-3][0-7]{2}|[abfnrtv"\\$])')
REFERENCE = re.compile(r"\$(?:(?P<dollar>\$)|(?P<name>[A-Za-z_]\w*)|\{)", re.ASCII)
BRACED = re.compile(r"(?P<name>[A-Za-z_]\w*)(?:(?P<colon>:?)(?P<operator>[-+?])(?P<word>.*))?", re.ASCII)


def read(*files: Path, shell: Mapping[str, str] = os.environ) -> dict[str, str]:
    """Return the variables that the files set. A later line overrides an earlier one.

    `$NAME` in a value expands to the shell's variable, or else to the value from an earlier line. For a line that
    Compose would reject, raises `StackError` naming the file and the line, but never the value (maybe a password).
    """
    found: dict[str, str] = {}
    known = ChainMap(dict(shell), found)
    for file in files:
        for statement in statements(file):
            name = statement["name"]
            try:
                if statement["inherited"] is None:
                    found[name] = _value(statement, known)
                elif name in shell:
                    found[name] = shell[name]
            except ValueError as error:
                raise _line_error(file, statement.string, statement.start(), str(error)) from None
    return found


def settings() -> dict[str, str]:
    """Return the variables as Compose sees them: the shell's, even if empty, and else those of the project's .env."""
    return {**(read(FILE) if FILE.exists() else {}), **os.environ}


def setting(name: str) -> str:
    """Return one of the `settings`, or an empty string."""
    return settings().get(name, "")


def statements(file: Path) -> Iterator[re.Match[str]]:
    """Yield a `STATEMENT` match for each variable in the file. Raises `StackError` for a malformed line."""
    content, position = _content(file), 0
    while (position := _skip(content, position)) < len(content):
        if not (statement := STATEMENT.match(content, position)):
            raise _line_error(file, content, position, "write NAME=value, and close every quote")
        yield statement
        position = statement.end()


def write(file: Path, values: Mapping[str, str]) -> None:
    """Set variables. Existing ones keep their position, because later lines may refer to them; new ones go on top.

    Raises `StackError` if the file is malformed or cannot be written.
    """
    lines = {name: f"{name}={_quoted(value)}" for name, value in values.items()}
    found = [each for each in statements(file) if each["name"] in lines]
    content = _content(file)
    for each in reversed(found):
        content = content[: each.start()] + lines[each["name"]] + content[each.start() + len(each[0].rstrip()) :]
    missing = "".join(f"{line}\n" for name, line in lines.items() if all(each["name"] != name for each in found))
    try:
        file.open("a").close()  # fail for a read-only file, which the atomic write would otherwise replace
        write_atomically(file, missing + content)
    except OSError as error:
        raise StackError(f"{file} cannot be written ({error.strerror})") from None


def _quoted(value: str) -> str:
    return value if re.fullmatch(r"[\w./:-]*", value) else '"' + re.sub(r'["$\\]', r"\\\g<0>", value) + '"'


def path(value: str) -> Path:
    """Resolve a path as Compose does: a leading `~` is the user's home, even in `~other`. Raises `StackError`."""
    return home.expanded("~") / value[1:].lstrip("/\\") if value.startswith("~") else Path(value)


def _line_error(file: Path, content: str, position: int, reason: str) -> StackError:
    line = content.count("\n", 0, position) + 1
    return StackError(f"{file}, line {line}: {reason}")


def _content(file: Path) -> str:
    try:
        content = file.read_bytes().decode(text.ENCODING, errors="replace")  # a comment may be in any encoding
    except OSError as error:
        raise StackError(f"{file} cannot be read ({error.strerror})") from None
    if "\0" in content:
        raise StackError(f"{file} is UTF-16, which Docker Compose cannot read: save it as UTF-8")
    return content


def _skip(content: str, position: int) -> int:
    """Return the position after any whitespace and comments."""
    ignored = IGNORED.match(content, position)
    return ignored.end() if ignored else position


def _value(statement: re.Match[str], known: Mapping[str, str]) -> str:
    if statement["single"] is not None:
        return re.sub(r"\\([\s\S])", lambda pair: "'" if pair[1] == "'" else pair[0], statement["single"])
    if statement["double"] is not None:
        return interpolate(ESCAPE.sub(_unescape, statement["double"]), known)
    return interpolate(statement["bare"].partition(" #")[0].rstrip(), known)


def _unescape(escape: re.Match[str]) -> str:
    if escape[1] == "$":
        return "$$"
    return chr(int(escape[1], 8)) if escape[1].isdigit() else escape[0].encode().decode("unicode_escape")


def interpolate(value: str, known: Mapping[str, str]) -> str:
    """Expand `$NAME`, `${NAME:-default}` and `$$`. Raises `ValueError` for a value that Compose rejects."""
    result = ""
    while reference := REFERENCE.search(value):
        result, value = result + value[: reference.start()], value[reference.end() :]
        if reference["dollar"]:
            result += "$"
        elif reference["name"]:
            result += known.get(reference["name"], "")
        else:
            end = _closing_brace(value)
            result, value = result + _braced(value[:end], known), value[end + 1 :]
    return result + value


def _closing_brace(value: str) -> int:
    depth = 1
    for position, character in enumerate(value):
        depth += {"{": 1, "}": -1}.get(character, 0)
        if not depth:
            return position
    raise ValueError("a ${ is not closed: close it, or put the value in single quotes")


def _braced(inside: str, known: Mapping[str, str]) -> str:
    """Expand `NAME`, `NAME-default`, `NAME+replacement` or `NAME?error`. With a colon, empty counts as unset."""
    if not (form := BRACED.fullmatch(inside)):
        raise ValueError("write ${NAME} or ${NAME:-default}, or put the value in single quotes")
    value, word = known.get(form["name"], ""), interpolate(form["word"] or "", known)
    is_set = bool(value) if form["colon"] else form["name"] in known
    if form["operator"] == "+":
        return word if is_set else ""
    if form["operator"] == "?" and not is_set:
        raise ValueError(f"{form['name']} is required: set it")
    return value if is_set else word
