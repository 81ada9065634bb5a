"""Formats logs for reading: a service's JSON line becomes one line of text, followed by its traceback."""

import json
import re
import textwrap

HEAD = ("time", "level", "service", "event")
CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff]")  # escaped, so logs cannot steer the terminal
# A frame of a traceback, with its source lines. In an exception group, each line begins with a bar.
FRAME = re.compile(r'^(?P<margin>[ |]*)  File "(?P<file>.*)", line .*\n(?:(?P=margin)    .*\n)*', re.MULTILINE)
LIBRARY = re.compile(r"/(?:site-packages|dist-packages|lib/python[\d.]+|chassis)/|^<")


def as_text(line: str) -> str:
    """Format a JSON log line as text, and keep the prefix that its runtime added. Return any other line unchanged."""
    prefix, brace, rest = line.partition("{")
    try:
        fields = json.loads(brace + rest)
        time, level, service, event = (fields.pop(name) for name in HEAD)
    except ValueError, KeyError:
        return line
    exception = fields.pop("exception", None)
    values = "".join(f" {name}={_value(value)}" for name, value in fields.items())
    text = f"{time} {level!s:7} {service}: {event}{values}".replace("\n", "\n    ")
    if exception:
        text += "\n" + textwrap.indent(_folded(str(exception)), "    ")
    return prefix + CONTROL.sub(lambda found: ascii(found[0])[1:-1], text) + "\n"


def _folded(traceback: str) -> str:
    """Replace each run of frames in libraries with one line, so that the service's own frames stand out.

    The frame that raised stays. So does a whole traceback that has no frame of the service.
    """
    frames = [*FRAME.finditer(traceback)]
    own = {each for each in frames if not LIBRARY.search(each["file"])}
    text, end, hidden = "", 0, 0
    for frame in frames if own else ():
        text, end = text + traceback[end : frame.start()], frame.end()
        if frame not in own and FRAME.match(traceback, end):
            hidden += 1
            continue
        text += (f"{frame['margin']}  [frames in libraries: {hidden}]\n" if hidden else "") + frame[0]
        hidden = 0
    return text + traceback[end:]


def _value(value: object) -> str:
    is_word = isinstance(value, str) and re.fullmatch(r'[^\s"]+', value)
    return str(value) if is_word else json.dumps(value, ensure_ascii=False)
