from alembic import op

from chassis.schema import create_chassis_tables

revision = "0001"
down_revision = None


def upgrade() -> None:
    create_chassis_tables()
    op.execute("""
        CREATE TABLE orders (
            id uuid PRIMARY KEY, partition smallint NOT NULL, version int NOT NULL, status text NOT NULL,
            customer text NOT NULL, dish text NOT NULL, total_cents int NOT NULL)
    """)
