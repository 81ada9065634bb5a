"""The printed titles and labels of the built-in invariants. `--json` keeps the original names and keys."""

from quicksand.verify.report import Wording

BUILT_IN = {
    (0, "rest"): Wording("Nothing in flight", {"events": "events published"}),
    (1, "commands"): Wording("No acknowledged command lost"),
    (6, "leftovers"): Wording(
        "Nothing stuck",
        {"unpublished or unperformed": "pending events, effects or timers", "explained": "parked on purpose"},
    ),
    (7, "sequence"): Wording("Events in order", {"backwards": "out of order", "explained": "reordered on purpose"}),
    (8, "replica"): Wording("Replica matches primary", {"behind": "databases lagging"}),
    (10, "deliveries"): Wording(
        "Every event applied once", {"deliveries due": "deliveries expected", "repeated": "redelivered"}
    ),
    (11, "liveness"): Wording(
        "Liveness", {"s longest without a command accepted": "s longest gap in accepting commands"}
    ),
}
