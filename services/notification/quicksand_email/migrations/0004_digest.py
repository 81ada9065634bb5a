"""The digest of an email's variables. Earlier rows have none."""

import sqlalchemy as sa
from alembic import op

revision = "0004_digest"
down_revision = "0003_keys"
compatible_from = "0001"


def upgrade() -> None:
    op.add_column("notifications", sa.Column("variables_digest", sa.Uuid))
