"""The name that this stack's charges carry at the provider."""

import sqlalchemy as sa
from alembic import op

revision = "0009_stack"
down_revision = "0008_debts"
compatible_from = "0001"


def upgrade() -> None:
    op.create_table(
        "stack",
        sa.Column("is_only", sa.Boolean, primary_key=True, server_default="true"),
        sa.Column("name", sa.Uuid, nullable=False, server_default=sa.text("gen_random_uuid()")),
    )
