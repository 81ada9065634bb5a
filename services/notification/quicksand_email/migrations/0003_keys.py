"""An email's key. The primary key is derived from subject, kind and key, so it alone keeps them unique."""

import sqlalchemy as sa
from alembic import op

revision = "0003_keys"
down_revision = "0002"
compatible_from = "0001"


def upgrade() -> None:
    # First, because it blocks no reads. On a large table, create it CONCURRENTLY before this job.
    op.create_index("notifications_subject", "notifications", ["order_id"], if_not_exists=True)
    op.add_column("notifications", sa.Column("key", sa.Text, nullable=False, server_default=""))
    op.drop_constraint("notifications_once", "notifications")
