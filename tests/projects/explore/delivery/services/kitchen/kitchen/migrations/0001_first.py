from alembic import op

from chassis.schema import create_chassis_tables

revision = "0001"
down_revision = None


def upgrade() -> None:
    create_chassis_tables()
    op.execute("""
        CREATE TABLE tickets (
            id uuid PRIMARY KEY, partition smallint NOT NULL, version int NOT NULL, status text NOT NULL,
            dish text)
    """)
    op.execute("CREATE TABLE dishes (name text PRIMARY KEY, stocked int NOT NULL, used int NOT NULL)")
