"""A request's reference, the digest that tells a duplicate from another card, and the owners of saved cards."""

import sqlalchemy as sa
from alembic import op

revision = "0006_references"
down_revision = "0005_disputes"
compatible_from = "0001"


def upgrade() -> None:
    op.add_column("payments", sa.Column("reference", sa.Text, nullable=False, server_default=""))
    op.add_column("payments", sa.Column("card_digest", sa.Uuid))
    op.create_table(
        "saved_cards",
        sa.Column("payment_id", sa.Uuid, primary_key=True),
        sa.Column("token_hash", sa.Text, nullable=False),
        sa.Column("card_owner", sa.Text, nullable=False),
    )
    op.create_index("ix_saved_cards_token_hash", "saved_cards", ["token_hash"], if_not_exists=True)
