"""Holds, and cards that are saved without a charge."""

import sqlalchemy as sa
from alembic import op

revision = "0007_holds"
down_revision = "0006_references"
compatible_from = "0001"

# The existing rows satisfy the narrower constraint, so they need not be read.
STATUSES = """
ALTER TABLE payments DROP CONSTRAINT payments_status, ADD CONSTRAINT payments_status CHECK (status IN (
    'pending', 'requires_action', 'captured', 'declined', 'voiding', 'voided', 'refunding', 'refund_pending',
    'refunded', 'authorized', 'expired', 'saved'
)) NOT VALID
"""


def upgrade() -> None:
    op.add_column("payments", sa.Column("kind", sa.Text, nullable=False, server_default="charge"))
    for name in ("held_cents", "capture_cents"):
        op.add_column("payments", sa.Column(name, sa.BigInteger, nullable=False, server_default="0"))
    op.add_column("payments", sa.Column("held_until", sa.DateTime(timezone=True)))
    op.execute(STATUSES)
