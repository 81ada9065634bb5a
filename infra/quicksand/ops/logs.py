"""Formats logs for reading: a service's JSON line becomes one line of text, followed by its traceback."""

import json
import os
import re
import subprocess
import sys
import textwrap

HEAD = ("time", "level", "service", "event")
CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff]")  # escaped, so logs cannot steer the terminal


def as_text(line: str) -> str:
    """Format a JSON log line as text, and keep the prefix that its runtime added. Return any other line unchanged."""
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


def print_as_text(options: list[str]) -> int:
    """Run `logs` with these options, print its lines through `as_text`, and return its exit status.

    `logs` runs as a subprocess so that its output can be captured: the runtimes print through `tail` or `kubectl`.
    """
    command = [sys.executable, "-P", "-m", "quicksand.ops.lifecycle", "logs", "--format=json", *options]
    env = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}  # pass on the launcher's additions to the path
    with subprocess.Popen(command, env=env, stdout=subprocess.PIPE, encoding="utf-8", errors="replace") as child:  # noqa: S603  our own program
        try:
            for line in child.stdout or ():
                print(as_text(line), end="", flush=True)
            return child.wait()
        except KeyboardInterrupt:  # the usual end of --follow
            return 130
        finally:
            child.terminate()
