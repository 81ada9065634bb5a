"""Debts, the captures that wait, and the owners of the cards that were saved before their owners were recorded."""

import sqlalchemy as sa
from alembic import op
from sqlalchemy.dialects.postgresql import JSONB

revision = "0008_debts"
down_revision = "0007_holds"
compatible_from = "0001"

# A database without a payment may not have the table `outbox` yet. After an erasure, the payment names no customer.
FILL_IN_OWNERS = """
    DO $$ BEGIN IF EXISTS (SELECT FROM payments) THEN
        INSERT INTO saved_cards (payment_id, token_hash, card_owner)
        SELECT payments.id, encode(sha256(convert_to(data ->> 'payment_token', 'UTF8')), 'hex'), customer
        FROM outbox JOIN payments ON payments.id = subject WHERE type LIKE '%.card_saved.v1'
        ON CONFLICT DO NOTHING; END IF; END $$
"""


def upgrade() -> None:
    op.create_table(
        "debts",
        sa.Column("id", sa.Uuid, primary_key=True),
        sa.Column("payment_id", sa.Uuid, nullable=False),
        sa.Column("name", sa.Text, nullable=False),
        sa.Column("how", sa.Text),
        sa.Column("refund", sa.Text),
    )
    op.create_index("ix_debts_payment_id", "debts", ["payment_id"], if_not_exists=True)
    op.execute(FILL_IN_OWNERS)
    op.add_column("payments", sa.Column("captures", JSONB))
