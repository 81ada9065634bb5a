"""The page's labels and descriptions for the invariants that `verify` checks in every project."""

from typing import NamedTuple

from quicksand.base.services import SERVICES


class Rule(NamedTuple):
    """The texts for one invariant: a `short` label, a `long` description, and the headline for when it is `broken`.

    A `main` invariant is always visible on the page.
    """

    short: str
    long: str
    broken: str
    main: bool = False

    @classmethod
    def named(cls, name: str) -> Rule:
        """Make default texts for an invariant of which only the name is known."""
        return cls(
            f"{name}'s checks" if name in SERVICES else name,
            f"The project's invariant {name}.",
            f"The invariant {name} is violated.",
        )


# Keyed by the invariant's number in `verify`. The missing numbers are left to a project's own invariants.
RULES = {
    0: Rule("All work completes", "Queues, outboxes and effects drain.", "Some work never completes."),
    1: Rule(
        "No command lost", "Every acknowledged command was committed.", "An acknowledged command is lost.", main=True
    ),
    6: Rule("No dead letters", "No event or effect is parked for an operator.", "A message is parked."),
    7: Rule(
        "Events in sequence",
        "Each service handled a subject's events as they happened.",
        "Events were handled out of sequence.",
    ),
    8: Rule("Standby consistent", "Both Postgres nodes have the same rows.", "The standby differs from the primary."),
    10: Rule(
        "Events applied once",
        "Every subscriber applied each event exactly once.",
        "An event was lost or applied twice.",
        main=True,
    ),
    11: Rule("No long outage", "Commands were accepted without a long gap.", "No command was accepted for too long."),
}
