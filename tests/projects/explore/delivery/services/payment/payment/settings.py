from chassis.cache import RedisSettings
from chassis.data import DatabaseSettings
from chassis.effects import EffectSettings
from chassis.messaging import BrokerSettings
from chassis.service import ServiceSettings


class Settings(ServiceSettings):
    database: DatabaseSettings = DatabaseSettings.of(name="payments", user="payment_app")
    broker: BrokerSettings = BrokerSettings.of(user="payment")
    redis: RedisSettings = RedisSettings.of(user="payment")
    effect: EffectSettings = EffectSettings()
