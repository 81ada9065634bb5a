"""Wallets and debits. The database lasts for one measurement, so its tables come straight from the models."""

from alembic import op
from sqlalchemy.schema import CreateTable

from chassis.schema import create_chassis_tables
from shop.bench.wallet.models import Wallet

revision = "0001"
down_revision = None


def upgrade() -> None:
    create_chassis_tables()
    for name in ("bench_wallets", "bench_debits"):
        op.execute(CreateTable(Wallet.metadata.tables[name]))
