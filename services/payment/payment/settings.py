"""The payment service's accounts. The engine has all other settings."""

from chassis.cache import RedisSettings
from chassis.data import DatabaseSettings
from chassis.messaging import BrokerSettings
from quicksand_payment import PaymentSettings


class Settings(PaymentSettings):
    """The accounts at Postgres, RabbitMQ and Redis."""

    # READ COMMITTED suffices, because a payment changes only under its lock.
    database: DatabaseSettings = DatabaseSettings.of(name="payments", user="payment_app", serializable=False)
    broker: BrokerSettings = BrokerSettings.of(user="payment")
    redis: RedisSettings = RedisSettings.of(user="payment")
