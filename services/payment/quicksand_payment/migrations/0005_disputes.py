"""Disputes, what they have taken, and the index by which a dispute's webhook finds its payment."""

import sqlalchemy as sa
from alembic import op
from sqlalchemy.dialects.postgresql import JSONB

revision = "0005_disputes"
down_revision = "0004_owed_refunds"
compatible_from = "0001"


def upgrade() -> None:
    op.add_column("payments", sa.Column("disputes", JSONB))
    for name in ("charged_back_cents", "excess_cents"):
        op.add_column("payments", sa.Column(name, sa.BigInteger, nullable=False, server_default="0"))
    where = sa.text("provider_id IS NOT NULL")
    op.create_index("payments_provider_id", "payments", ["provider_id"], postgresql_where=where, if_not_exists=True)
