"""Partial refunds, and charges of saved cards."""

import sqlalchemy as sa
from alembic import op

revision = "0003_partial_refunds"
down_revision = "0002_asynchronous"
compatible_from = "0001"


def upgrade() -> None:
    op.add_column("payments", sa.Column("off_session", sa.Boolean, nullable=False, server_default="false"))
    for name in ("refunded_cents", "refunding_cents"):
        op.add_column("payments", sa.Column(name, sa.BigInteger, nullable=False, server_default="0"))
    op.create_table(
        "partial_refunds",
        sa.Column("id", sa.Uuid, primary_key=True),
        sa.Column("payment_id", sa.Uuid, nullable=False),
        sa.Column("key", sa.Text, nullable=False),
        sa.Column("amount_cents", sa.BigInteger, nullable=False),
        sa.Column("status", sa.Text, nullable=False),
        sa.Column("refunded_at", sa.DateTime(timezone=True)),
        sa.CheckConstraint("status IN ('pending', 'succeeded', 'included')", name="partial_refunds_status"),
    )
    for name in ("payment_id", "refunded_at"):
        op.create_index(f"partial_refunds_{name}", "partial_refunds", [name], if_not_exists=True)
