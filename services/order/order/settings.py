"""The order service's settings."""

from pydantic import Field

from chassis.cache import RedisSettings
from chassis.data import DatabaseSettings
from chassis.messaging import BrokerSettings
from chassis.overload import RateSettings, SheddingSettings
from chassis.service import ServiceSettings


class Settings(ServiceSettings):
    """The accounts at Postgres, RabbitMQ and Redis, the other services' URLs, and the limits of pending orders."""

    # READ COMMITTED suffices, because orders and stock change only under their locks.
    database: DatabaseSettings = DatabaseSettings.of(name="orders", user="order_app", serializable=False)
    broker: BrokerSettings = BrokerSettings.of(user="order")
    redis: RedisSettings = RedisSettings.of(user="order")
    rate: RateSettings = RateSettings()
    shedding: SheddingSettings = SheddingSettings()

    payment_url: str = Field(pattern=r"^https?://", description="URL of the payment service, for timelines")
    notification_url: str = Field(pattern=r"^https?://", description="URL of the notification service")

    order_ttl_seconds: float = Field(120, gt=0, description="time until a pending order expires")
    max_unpaid_units: int = Field(
        0, ge=0, description="units that a customer's pending orders may hold, and so the largest order; 0: no limit"
    )
    max_pending_seconds: float = Field(
        10,
        gt=0,
        description="shed new orders when even the fastest order is pending for this long; keep it below"
        " `QS_CHARGE_GIVE_UP_SECONDS`, so that accepted orders can still be charged",
    )
