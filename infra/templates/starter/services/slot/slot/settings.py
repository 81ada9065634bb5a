"""The slot service's settings. Each field is an environment variable that begins with QS_."""

from chassis.cache import RedisSettings
from chassis.data import DatabaseSettings
from chassis.messaging import BrokerSettings
from chassis.overload import RateSettings, SheddingSettings
from chassis.service import ServiceSettings


class Settings(ServiceSettings):
    """The service's database, its RabbitMQ and Redis users, and its overload limits."""

    database: DatabaseSettings = DatabaseSettings.of(name="slots", user="slot_app")
    broker: BrokerSettings = BrokerSettings.of(user="slot")
    redis: RedisSettings = RedisSettings.of(user="slot")
    rate: RateSettings = RateSettings()
    shedding: SheddingSettings = SheddingSettings()
