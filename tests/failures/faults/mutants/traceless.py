"""The mutants that only a client history shows. A live run without one must not claim the guarantee that they break."""

from faults.mutants.mutant import Mutant

# The servers agree with each other, and not with what a client has sent or was told.
UNRECORDED = {
    *("never-stored", "done-though-refused", "key-ignored", "key-means-anything", "replay-of-another"),
    *("another-address", "another-quantity", "line-dropped"),
    *("cancel-forgotten", "no-move.order.pending.cancel-requested", "no-move.order.confirmed.cancel-requested"),
    *("put-forgotten", "price-cached-for-ever"),
    *("stocked-raised", "stock-added", "stock-never-lowered"),
    "wrong.order.placed.v1.payment_token",
}
# Once the order has expired, the records are those of an outage of payment. Only a history says that there was none.
LIKE_AN_OUTAGE = {"no-polling", "no-call.check"}
READS = (14,)  # no server records what it has shown


def is_traceless(mutant: Mutant) -> bool:
    return mutant.name in UNRECORDED | LIKE_AN_OUTAGE or mutant.named == READS
