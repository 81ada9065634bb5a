"""Refunds that have failed for good, what an operator has said about them, and refunds that others have made."""

import sqlalchemy as sa
from alembic import op

revision = "0004_owed_refunds"
down_revision = "0003_partial_refunds"
compatible_from = "0001"


def upgrade() -> None:
    for name in ("owed_cents", "unresolved_cents", "repaid_cents", "external_cents"):
        op.add_column("payments", sa.Column(name, sa.BigInteger, nullable=False, server_default="0"))
    for table in ("payments", "partial_refunds"):
        op.add_column(table, sa.Column("max_failures", sa.Integer))
    op.add_column("partial_refunds", sa.Column("resolution", sa.Text))
