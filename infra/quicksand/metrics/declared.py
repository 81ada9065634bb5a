"""The catalogue of all metrics. Quicksand's are read from their collectors; third-party metrics from foreign.yml."""

import importlib
from collections.abc import Iterable
from pathlib import Path

import yaml
from prometheus_client import CollectorRegistry
from prometheus_client.metrics import MetricWrapperBase

import chassis
from quicksand.base.services import SERVICES
from quicksand.metrics import LoadMeter
from quicksand.metrics.autoscale import registry as autoscale
from quicksand.metrics.drift import registry as drift
from quicksand.metrics.drill import registry as drill
from quicksand.metrics.metric import Metric
from quicksand.metrics.verdict import registry as verdict
from quicksand.metrics.workloads import registry as workloads

PACKAGES = sorted(file.parent.name for file in Path(chassis.__path__[0]).glob("*/metrics.py"))
# Module names: `SHARED` has the chassis' modules that define metrics, and `OWN` pairs each service with its own.
SHARED = (*(f"chassis.{package}.metrics" for package in PACKAGES), "chassis.messaging.saga")
OWN = [
    (name, ".".join(file.relative_to(package.parent).with_suffix("").parts))
    for name, service in SERVICES.items()
    for package in service.code
    for file in sorted(package.rglob("metrics.py"))
]


FOREIGN = [
    Metric(name, "counter" if name.endswith("_total") else "gauge", (), meaning, source)
    for source, metrics in yaml.load(Path(__file__).with_name("foreign.yml").read_text(), yaml.CSafeLoader).items()
    for name, meaning in metrics.items()
]


def declared() -> list[Metric]:
    """Return Quicksand's metrics, sorted by source and name. A metric with several sources gets the first source."""
    collectors = [  # the tools' registries are built with dummy values, only to list their metrics
        *(("every service", _module_values(module)) for module in SHARED),
        *((service, _module_values(module)) for service, module in OWN),
        ("load generator", _collectors(LoadMeter().registry)),
        ("verify", _collectors(verdict({1: 0}, 0))),
        ("doctor", _collectors(drift(0))),
        ("autoscale", _collectors(autoscale(1))),
        ("the workload exporter (Kubernetes)", _collectors(workloads([]))),
        ("drills", _collectors(drill("over", {}, passed=True))),
    ]
    metrics = [
        _metric(collector, source)
        for source, found in collectors
        for collector in found
        if isinstance(collector, MetricWrapperBase)
    ]
    first = {metric.name: metric for metric in reversed(metrics)}
    return sorted(first.values(), key=lambda metric: (metric.source, metric.name))


def _module_values(name: str) -> Iterable[object]:
    return vars(importlib.import_module(name)).values()


def _collectors(registry: CollectorRegistry) -> Iterable[object]:
    return registry._collector_to_names  # noqa: SLF001  the library has no public list of collectors


def _metric(collector: MetricWrapperBase, source: str) -> Metric:
    (found,) = collector.describe()
    name = f"{found.name}_total" if found.type == "counter" else found.name
    buckets = tuple(getattr(collector, "_upper_bounds", ())[:-1])
    return Metric(name, found.type, tuple(collector._labelnames), found.documentation, source, buckets)  # noqa: SLF001  no public API
