"""Metrics of the process itself."""

from prometheus_client import Gauge

VERSION = "2.0.0"

BUILD_INFO = Gauge("build_info", "Always 1; the labels are the versions that run.", ("version", "python"))
SETTING = Gauge("setting_value", "Each setting that is a number or a switch (0 or 1), except ports.", ("setting",))
FAULTS_ACTIVE = Gauge(
    "faults_active",
    "1 while an injected fault is active, by kind and by the component that it affects.",
    ("fault", "target"),
)
