"""Slots and their holds."""

import sqlalchemy as sa
from alembic import op

from chassis.schema import create_chassis_tables

revision = "0001"
down_revision = None


def upgrade() -> None:
    create_chassis_tables()
    op.create_table(
        "slots",
        sa.Column("name", sa.Text, primary_key=True),
        sa.Column("free_hours", sa.Numeric(3, 2), nullable=False),
    )
    op.create_table(
        "holds",
        sa.Column("id", sa.Uuid, primary_key=True),
        sa.Column("partition", sa.SmallInteger, nullable=False),
        sa.Column("version", sa.Integer, nullable=False),
        sa.Column("slot", sa.Text, sa.ForeignKey("slots.name"), nullable=False),
        sa.Column("hours", sa.Numeric(3, 2), nullable=False),
        sa.Column("status", sa.Enum("HELD", "REFUSED", "RELEASED", name="holdstatus"), nullable=False),
    )
    op.create_index("ix_holds_slot", "holds", ["slot"])
