from chassis.cache import RedisSettings
from chassis.data import DatabaseSettings
from chassis.messaging import BrokerSettings
from chassis.service import ServiceSettings


class Settings(ServiceSettings):
    database: DatabaseSettings = DatabaseSettings.of(name="orders", user="order_app")
    broker: BrokerSettings = BrokerSettings.of(user="order")
    redis: RedisSettings = RedisSettings.of(user="order")
