"""Which services pass which crash points, and which of the pairs are in the short part of the suite."""

from chassis.runtime.crash_points import POINTS
from quicksand.base.services import SERVICES

OWN = {"http": ("order",), "effects": ("payment", "notification"), "sweeper": (), "settlement": (), "topology": ()}

# Every point with all the services that pass it; but for the three that have a test of their own.
SERVICES_OF = {point: OWN.get(point.partition(".")[0], tuple(SERVICES)) for point in POINTS}
EVERY = [point for point, services in SERVICES_OF.items() if services]

# What the short part of the suite makes do with: each place of the chain once. HTTP has a test of its own.
CORE = [
    ("relay.after_confirm", "payment"),
    ("consumer.after_commit", "notification"),
    ("effects.after_answer", "payment"),
]
