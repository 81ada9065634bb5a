"""The record of emails that an operator has resent to another address."""

import sqlalchemy as sa
from alembic import op

revision = "0005_address_corrections"
down_revision = "0004_digest"
compatible_from = "0001"


def upgrade() -> None:
    # No column is named `email`: an older instance would stop all erasures at such a column without a model.
    op.create_table(
        "address_corrections",
        sa.Column("id", sa.Uuid, primary_key=True),
        sa.Column("notification_id", sa.Uuid, nullable=False),
        sa.Column("order_id", sa.Uuid, nullable=False),
        sa.Column("rejected_recipient", sa.Text, nullable=False),
        sa.Column("corrected_recipient", sa.Text, nullable=False),
        sa.Column("corrected_by", sa.Text, nullable=False),
        sa.Column("corrected_at", sa.DateTime(timezone=True), nullable=False),
    )
    op.create_index("address_corrections_subject", "address_corrections", ["order_id"], if_not_exists=True)
