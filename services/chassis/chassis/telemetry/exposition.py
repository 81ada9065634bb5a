"""The text of `/metrics`. Formatting is most of a scrape's cost, so only metrics that have changed are formatted."""

from collections.abc import Iterable
from dataclasses import dataclass

from prometheus_client import Metric, generate_latest
from prometheus_client.openmetrics import exposition as openmetrics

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
            known = self._known[metric.name] = metric, self._formatted(_Collected(metric))
        return known[1]

    def _formatted(self, collected: _Collected) -> bytes:
        if not self._exemplars:
            return generate_latest(collected)
        text: bytes = openmetrics.generate_latest(collected)  # type: ignore[no-untyped-call]  # untyped library
        return text.removesuffix(END)
