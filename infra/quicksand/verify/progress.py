"""Progress bars. They are drawn on standard error, and only if standard error is a terminal."""

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import count

import click


@contextmanager
def progress(label: str, total: int | None = None) -> Iterator[Callable[[int], None]]:
    """Yield a function that advances the bar by a number of steps. Without a `total`, the bar only counts them."""
    steps = count() if total is None else range(total)
    hidden = not sys.stderr.isatty()
    with click.progressbar(steps, label=label, file=sys.stderr, hidden=hidden, show_pos=True, width=24) as bar:
        yield bar.update
