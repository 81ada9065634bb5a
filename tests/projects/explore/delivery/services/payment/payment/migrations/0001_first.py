from alembic import op

from chassis.schema import create_chassis_tables

revision = "0001"
down_revision = None


def upgrade() -> None:
    create_chassis_tables()
    op.execute("""
        CREATE TABLE payments (
            id uuid PRIMARY KEY, partition smallint NOT NULL, version int NOT NULL, status text NOT NULL,
            customer text NOT NULL, dish text NOT NULL, credit_cents int NOT NULL, rewarded boolean NOT NULL)
    """)
    op.execute("CREATE TABLE wallets (customer text PRIMARY KEY, balance_cents int NOT NULL, gifts_cents int NOT NULL)")
