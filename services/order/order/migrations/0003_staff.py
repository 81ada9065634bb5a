"""Whether a product is withdrawn, and which member of staff cancelled an order."""

import sqlalchemy as sa
from alembic import op

revision = "0003_staff"
down_revision = "0002_action"
compatible_from = "0001"


def upgrade() -> None:
    # Placing an order locks the tables in this sequence, too.
    op.add_column("products", sa.Column("withdrawn", sa.Boolean, nullable=False, server_default=sa.false()))
    op.add_column("orders", sa.Column("cancelled_by", sa.Text))
