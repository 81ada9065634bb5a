"""The text of `/metrics`. Formatting is most of a scrape's cost, so only what has changed is formatted."""

from collections.abc import Iterable
from dataclasses import dataclass

from prometheus_client import Metric, generate_latest
from prometheus_client.openmetrics import exposition as openmetrics
from prometheus_client.utils import floatToGoString

OPENMETRICS = openmetrics.CONTENT_TYPE_LATEST
END = b"# EOF\n"


@dataclass(frozen=True)
class _Collected:
    """A collector of a single metric, because `generate_latest` takes only collectors."""

    metric: Metric

    def collect(self) -> Iterable[Metric]:
        return (self.metric,)


class Exposition:
    """Caches each metric's text from the previous scrape. With `exemplars`, the format is OpenMetrics."""

    def __init__(self, *, exemplars: bool = False) -> None:
        self._exemplars = exemplars
        self._known: dict[str, tuple[Metric, bytes]] = {}

    def text(self, metrics: Iterable[Metric]) -> bytes:
        """Format the metrics exactly as `generate_latest` does."""
        return b"".join(map(self._text, metrics)) + (END if self._exemplars else b"")

    def _text(self, metric: Metric) -> bytes:
        known = self._known.get(metric.name)
        if known is None or known[0] != metric:
            text = None if known is None or self._exemplars else _with_new_values(*known, metric)
            known = self._known[metric.name] = metric, text or self._formatted(_Collected(metric))
        return known[1]

    def _formatted(self, collected: _Collected) -> bytes:
        if not self._exemplars:
            return generate_latest(collected)
        text: bytes = openmetrics.generate_latest(collected)  # type: ignore[no-untyped-call]  # untyped library
        return text.removesuffix(END)


def _with_new_values(old: Metric, text: bytes, new: Metric) -> bytes | None:
    """Return the text of `old` with the values of `new`, or `None` if they differ in anything else."""
    help_, type_, *lines, _ = text.decode().split("\n")
    if not len(lines) == len(old.samples) == len(new.samples) or old.documentation != new.documentation:
        return None
    for number, (before, now) in enumerate(zip(old.samples, new.samples, strict=True)):
        if (before.name, before.labels) != (now.name, now.labels) or before.timestamp or now.timestamp:
            return None
        if before.value != now.value:
            value = floatToGoString(now.value)  # type: ignore[no-untyped-call]  # untyped library
            lines[number] = f"{lines[number].rpartition(' ')[0]} {value}"
    return "\n".join([help_, type_, *lines, ""]).encode()
