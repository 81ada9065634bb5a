"""The booking service's settings. Each field is an environment variable that begins with QS_."""

from chassis.cache import RedisSettings
from chassis.data import DatabaseSettings
from chassis.messaging import BrokerSettings
from chassis.overload import RateSettings, SheddingSettings
from chassis.service import ServiceSettings


class Settings(ServiceSettings):
    """The service's database, its RabbitMQ and Redis users, and its overload limits."""

    database: DatabaseSettings = DatabaseSettings.of(name="bookings", user="booking_app")
    broker: BrokerSettings = BrokerSettings.of(user="booking")
    redis: RedisSettings = RedisSettings.of(user="booking")
    rate: RateSettings = RateSettings()
    shedding: SheddingSettings = SheddingSettings()
