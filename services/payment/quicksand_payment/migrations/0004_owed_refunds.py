"""Refunds that have failed for good, what an operator has said about them, and refunds that others have made."""

import sqlalchemy as sa
from alembic import op

revision = "0004_owed_refunds"
down_revision = "0003_partial_refunds"
compatible_from = "0001"

# A part whose last call is parked or dropped may have been paid in another way, so it counts as failed for good. A
# database without a pending part may not have the table `effects` yet.
WITHHOLD_PARKED = """
    DO $$ BEGIN IF EXISTS (SELECT FROM partial_refunds WHERE status = 'pending') THEN
        UPDATE partial_refunds AS part SET max_failures = 0 WHERE status = 'pending' AND 'parked' = (
            SELECT outcome FROM effects
            WHERE subject = part.payment_id AND kind = 'refund_part' AND payload ->> 'refund_id' = CAST(part.id AS text)
            ORDER BY seq DESC LIMIT 1
        ); END IF; END $$
"""


def upgrade() -> None:
    for name in ("owed_cents", "unresolved_cents", "repaid_cents", "external_cents", "external_pending_cents"):
        op.add_column("payments", sa.Column(name, sa.BigInteger, nullable=False, server_default="0"))
    for table in ("payments", "partial_refunds"):
        op.add_column(table, sa.Column("max_failures", sa.Integer))
    op.add_column("partial_refunds", sa.Column("resolution", sa.Text))
    op.execute(WITHHOLD_PARKED)
