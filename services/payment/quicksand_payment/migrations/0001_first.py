"""Payments, and what each day's comparison with the provider found."""

import sqlalchemy as sa
from alembic import op
from sqlalchemy.dialects.postgresql import JSONB

from chassis.schema import create_chassis_tables

revision = "0001"
down_revision = None

# The database's clock, and no statement more in the way of a payment.
STAMP = """
CREATE FUNCTION stamp_payment() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.status = 'captured' THEN
        NEW.captured_at := now();
    ELSE
        NEW.refunded_at := now();
    END IF;
    RETURN NEW;
END $$
"""
STAMPED = """
CREATE TRIGGER stamp_payment BEFORE UPDATE OF status ON payments FOR EACH ROW
WHEN (NEW.status IN ('captured', 'refunded') AND OLD.status <> NEW.status)
EXECUTE FUNCTION stamp_payment()
"""


def upgrade() -> None:
    create_chassis_tables()
    op.create_table(
        "payments",
        sa.Column("id", sa.Uuid, primary_key=True),
        sa.Column("partition", sa.SmallInteger, nullable=False),
        sa.Column("version", sa.Integer, nullable=False),
        sa.Column("status", sa.Text, nullable=False),
        sa.Column("reason", sa.Text),
        sa.Column("customer", sa.Text, nullable=False),
        sa.Column("amount_cents", sa.BigInteger, nullable=False),
        sa.Column("currency", sa.CHAR(3), nullable=False),
        sa.Column("email", sa.Text, nullable=False),
        sa.Column("captured_at", sa.DateTime(timezone=True)),
        sa.Column("refunded_at", sa.DateTime(timezone=True)),
        sa.CheckConstraint(
            "status IN ('pending', 'captured', 'declined', 'voiding', 'voided', 'refunding', 'refunded')",
            name="payments_status",
        ),
    )
    for name in ("captured_at", "refunded_at"):
        op.create_index(f"payments_{name}", "payments", [name], postgresql_where=sa.text(f"{name} IS NOT NULL"))
    op.execute(STAMP)
    op.execute(STAMPED)
    op.create_table(
        "settlements",
        sa.Column("day", sa.Date, primary_key=True),
        sa.Column("settled_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("totals", JSONB, nullable=False),
        sa.Column("differences", JSONB, nullable=False),
    )
