"""Prints logs for people: a service's JSON line as one line of text, followed by its traceback."""

import json
import os
import re
import signal
import sys
import textwrap
from contextlib import suppress

HEAD = ("time", "level", "service", "event")
CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff]")  # a logged value must not steer the terminal


def as_text(line: str) -> str:
    """The line in readable form, after the prefix that its runtime has added. Any other line is returned as it is."""
    prefix, brace, rest = line.partition("{")
    try:
        fields = json.loads(brace + rest)
        time, level, service, event = (fields.pop(name) for name in HEAD)
    except (ValueError, KeyError):
        return line
    exception = fields.pop("exception", None)
    values = "".join(f" {name}={_value(value)}" for name, value in fields.items())
    text = f"{time} {level!s:7} {service}: {event}{values}".replace("\n", "\n    ")
    if exception:
        text += "\n" + textwrap.indent(str(exception), "    ")
    return prefix + CONTROL.sub(lambda found: ascii(found[0])[1:-1], text) + "\n"


def _value(value: object) -> str:
    is_word = isinstance(value, str) and re.fullmatch(r'[^\s"]+', value)
    return str(value) if is_word else json.dumps(value, ensure_ascii=False)


def print_as_text() -> None:
    """Pass all further output through `as_text`, also that of other programs, such as `tail` or `kubectl`.

    It returns in a child process. This one prints the child's output, and exits with its status.
    """
    reading, writing = os.pipe()
    if (child := os.fork()) == 0:
        os.dup2(writing, sys.stdout.fileno())
        os.close(reading)
        return
    os.close(writing)
    try:
        with os.fdopen(reading, encoding="utf-8", errors="replace") as lines:
            for line in lines:
                print(as_text(line), end="", flush=True)
    except (KeyboardInterrupt, BrokenPipeError) as error:
        with suppress(ProcessLookupError):
            os.kill(child, signal.SIGTERM)
        if isinstance(error, BrokenPipeError):
            raise
        sys.exit(128 + signal.SIGINT)
    sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
