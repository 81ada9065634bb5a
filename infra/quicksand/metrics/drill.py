"""The metrics of a drill: its phase and its measurements. They stay at the Pushgateway until the drill runs again."""

from collections.abc import Mapping
from typing import Literal

from prometheus_client import CollectorRegistry, Gauge

from quicksand.metrics.gateway import push

Phase = Literal["over", "broken", "recovering", "alerts ending"]
PHASES: tuple[Phase, ...] = ("over", "broken", "recovering", "alerts ending")
# Selects the drill whose fault is active. `faults_active` is needed because a killed drill's phase stays at 1.
ACTIVE = "drill_phase == 1 and on () faults_active == 1"


def registry(phase: Phase, seconds: Mapping[str, float], *, passed: bool | None) -> CollectorRegistry:
    """Build a drill's metrics. `passed` is `None` until the drill ends.

    `seconds` maps each observation, such as the symptom or an alert, to how long it took to appear.
    """
    metrics = CollectorRegistry()
    help_text = "Phase of a drill: 0 over, 1 broken, 2 recovering, 3 waiting for its alerts to end."
    Gauge("drill_phase", help_text, registry=metrics).set(PHASES.index(phase))
    help_text = "Time to an observation in a drill: symptom and alerts from the fault's start, the rest from its end."
    measured = Gauge("drill_seen_after_seconds", help_text, ("seen",), registry=metrics)
    for seen, after in seconds.items():
        measured.labels(seen).set(after)
    if passed is not None:
        Gauge("drill_passed", "1 if a drill met every expectation when it ran last.", registry=metrics).set(passed)
    return metrics


def publish(gateway: str, drill: str, metrics: CollectorRegistry) -> bool:
    """Push a drill's metrics to the Pushgateway. Return whether that succeeded."""
    return push(gateway, metrics, job="drills", drill=drill)
