"""The labels under which `verify` prints the shop's invariants. The keys are the stable names of `--json`."""

from quicksand.verify.report import Wording

WORDING = {
    "told": Wording(
        "No order lost",
        {
            "keys": "idempotency keys",
            "answers of 202": "acknowledgements (202)",
            "repeated": "of them to retries",
            "forgotten mails explained": "unrecorded emails explained",
        },
    ),
    "terminal": Wording("Every order ends"),
    "money": Wording("No double charge"),
    "stock": Wording(
        "Nothing oversold", {"sold": "units sold", "put by the record": "products stocked in the client history"}
    ),
    "mails": Wording("Each email once", {"refused for good": "permanently rejected", "extra copies": "duplicates"}),
    "indeterminate": Wording(
        "Atomic requests",
        {
            "without an answer": "without a response",
            "answered later": "acknowledged on retry",
            "made an order": "took effect",
            "made none": "had no effect",
        },
    ),
    "liveness": Wording(
        "Liveness",
        {
            "ended badly unasked": "cancelled unexpectedly",
            "expired": "of them expired",
            "payment_declined": "of them declined",
            "payment_rejected": "of them rejected by the provider",
            "provider_unavailable": "of them because the provider was unavailable",
            "s longest without an order accepted": "s longest gap in accepting orders",
            "s longest without an order confirmed": "s longest gap in confirming pending orders",
        },
    ),
    "endings": Wording("True cancellation reasons", {"cancels answered": "cancel requests acknowledged"}),
    "prices": Wording(
        "Correct totals", {"recomputed": "recomputed from the client history", "listed": "from the catalogue"}
    ),
    "reads": Wording(
        "Read your writes", {"orders": "order reads", "products": "product reads", "stock": "stock reads"}
    ),
    "charges": Wording("Right card and amount", {"requests": "requests to the provider", "failed there": "failed"}),
    "statements": Wording("Accurate events"),
}
