"""The text of `/metrics`. Formatting is most of a scrape's cost, so only metrics that have changed are formatted."""

from collections.abc import Iterable
from dataclasses import dataclass

from prometheus_client import Metric, generate_latest


@dataclass(frozen=True)
class _Collected:
    metric: Metric

    def collect(self) -> Iterable[Metric]:
        return (self.metric,)


class Exposition:
    """Keeps each metric's text from the scrape before."""

    def __init__(self) -> None:
        self._known: dict[str, tuple[Metric, bytes]] = {}

    def text(self, metrics: Iterable[Metric]) -> bytes:
        """What `generate_latest` returns for these metrics."""
        return b"".join(map(self._text, metrics))

    def _text(self, metric: Metric) -> bytes:
        known = self._known.get(metric.name)
        if known is None or known[0] != metric:
            known = self._known[metric.name] = metric, generate_latest(_Collected(metric))
        return known[1]
