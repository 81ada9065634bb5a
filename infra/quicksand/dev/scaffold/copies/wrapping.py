"""Wraps comments and docstrings that renaming a copied service has made too long. Ruff's formatter does not."""

import re
import textwrap

WIDTH = 120
QUOTES = '"""'
SUMMARY = re.compile(rf"( *){QUOTES}(.+){QUOTES}")
COMMENT = re.compile(r"( *)(?:(\S.*?)  )?# (?!noqa|type:)(.+)")


def wrapped(code: str) -> str:
    """Wrap the comments and triple-quoted strings of Python code to `WIDTH` columns."""
    output, rest, in_docstring = list[str](), code.split("\n")[::-1], False
    while rest:
        line = rest.pop()
        indent = line[: len(line) - len(line.lstrip())]
        in_docstring ^= line.count(QUOTES) == 1
        if len(line) <= WIDTH:
            output.append(line)
        elif summary := SUMMARY.fullmatch(line):
            output += [*_lines(QUOTES + summary[2], indent), indent + QUOTES]
        elif in_docstring:
            while re.match(rf"{indent}[a-zA-Z`]", rest[-1]) and QUOTES not in rest[-1]:  # the rest of its paragraph
                line += f" {rest.pop().strip()}"
            output += _lines(line.strip(), indent)
        elif comment := COMMENT.fullmatch(line):
            output += [*_lines(comment[3], f"{indent}# "), *([indent + comment[2]] if comment[2] else [])]
        else:
            output.append(line)
    return "\n".join(output)


def _lines(text: str, indent: str) -> list[str]:
    return textwrap.wrap(
        text, WIDTH, initial_indent=indent, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False
    )
