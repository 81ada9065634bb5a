"""The settings of the notification service."""

from pydantic import Field

from chassis.cache import RedisSettings
from chassis.data import DatabaseSettings
from chassis.messaging import BrokerSettings
from quicksand_email import EmailSettings


class Settings(EmailSettings):
    """The accounts at Postgres, RabbitMQ and Redis, and the emails' sender."""

    # READ COMMITTED suffices, because a row changes only under its lock.
    database: DatabaseSettings = DatabaseSettings.of(name="notifications", user="notification_app", serializable=False)
    broker: BrokerSettings = BrokerSettings.of(user="notification")
    redis: RedisSettings = RedisSettings.of(user="notification")
    mail_from: str = Field(
        default="Quicksand Tickets <shop@quicksand.example>",
        description="the emails' sender: an address, with or without a name",
    )
