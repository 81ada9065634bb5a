"""The control room's texts for the shop's invariants, keyed by their numbers in docs/reference/invariants.md.

Each `Rule` has a title, the guarantee, and the message for a violation. These texts override the built-in ones.
"""

from quicksand.control_room.rules import Rule

RULES = {
    1: Rule("No order lost", "Every acknowledged order exists, as ordered.", "An accepted order is lost.", main=True),
    2: Rule("Every order ends", "Each is either confirmed or cancelled.", "An order has no outcome."),
    3: Rule(
        "No double charge",
        "Confirmed orders are paid once, others not at all.",
        "A card was charged wrongly, or twice.",
        main=True,
    ),
    4: Rule("Nothing oversold", "Sold and available units add up to the stock.", "Tickets were oversold.", main=True),
    5: Rule(
        "Each email once",
        "The mail server got each email once, with the right amount.",
        "An email is missing, wrong or duplicated.",
    ),
    7: Rule(
        "Events in order",
        "Each service handled an order's events as they happened.",
        "Events were handled out of order.",
    ),
    9: Rule("Atomic requests", "A request without a response had full effect, or none.", "A request was half applied."),
    11: Rule("Liveness", "No unexpected cancellation, and no long stall.", "Orders stalled, or were cancelled."),
    12: Rule(
        "True cancellation reasons",
        "An order that says declined or expired really was.",
        "A cancelled order gives a wrong reason.",
    ),
    13: Rule("Correct totals", "Each total matches the prices at the time of the order.", "A total is wrong."),
    14: Rule(
        "Read your writes", "Reads were correct, and showed the client's own writes.", "A read was wrong or stale."
    ),
    15: Rule(
        "Right card and amount",
        "The provider was called with the order's card and total.",
        "A wrong card or amount was charged.",
    ),
    16: Rule("Accurate events", "Each state change was published as it happened.", "An event contradicts its order."),
}
