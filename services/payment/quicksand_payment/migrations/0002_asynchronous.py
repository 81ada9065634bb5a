"""The provider's id, the two statuses in which a payment waits for the provider, and the timers that poll it."""

import sqlalchemy as sa
from alembic import op
from sqlalchemy.dialects.postgresql import JSONB

revision = "0002_asynchronous"  # not just a number, which a custom migration of this service may have
down_revision = "0001"
compatible_from = "0001"

# The existing rows satisfy the narrower constraint, so they need not be read.
STATUSES = """
ALTER TABLE payments DROP CONSTRAINT payments_status, ADD CONSTRAINT payments_status CHECK (status IN (
    'pending', 'requires_action', 'captured', 'declined', 'voiding', 'voided', 'refunding', 'refund_pending', 'refunded'
)) NOT VALID
"""


def upgrade() -> None:
    op.add_column("payments", sa.Column("provider_id", sa.Text))
    op.execute(STATUSES)
    op.create_table(
        "timers",
        sa.Column("aggregate_id", sa.Uuid, primary_key=True),
        sa.Column("kind", sa.Text, primary_key=True),
        sa.Column("payload", JSONB, nullable=False),
        sa.Column("correlation_id", sa.Uuid, nullable=False),
        sa.Column("traceparent", sa.Text),
        sa.Column("due_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("next_attempt_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("error", sa.Text),
    )
    op.create_index("timers_next", "timers", ["kind", "next_attempt_at"], if_not_exists=True)
    op.create_index("timers_due", "timers", ["due_at"], if_not_exists=True)
