"""What the notification service is told."""

from typing import ClassVar, Self

from pydantic import Field, SecretStr, model_validator

from chassis.cache import RedisSettings
from chassis.data import DatabaseSettings
from chassis.effects import EffectSettings
from chassis.messaging import BrokerSettings
from chassis.overload import RateSettings, SheddingSettings
from chassis.runtime import TlsSettings, Variables
from chassis.service import ServiceSettings


class SmtpSettings(TlsSettings):
    """The mail server. With `tls`, nothing is sent to a server that does not offer STARTTLS."""

    variables: ClassVar[Variables] = Variables.of("smtp")

    host: str = Field(description="where the mail server is")
    port: int = Field(ge=1, le=65535, description="its SMTP port")
    user: str = Field(default="", description="the user that logs in, only with TLS; empty: nobody does")
    password: SecretStr = Field(default=SecretStr(""), description="its password")

    @model_validator(mode="after")
    def check_login(self) -> Self:
        """A password is never sent in the clear."""
        if self.user and not self.tls:
            raise ValueError("has a user while TLS is off, which would expose the password: set QS_SMTP_TLS=true")
        if bool(self.user) != bool(self.password.get_secret_value()):
            raise ValueError("has only one of user and password: set QS_SMTP_USER and the secret 'smtp_password'")
        return self


class Settings(ServiceSettings):
    """Its own names on the servers, and the mail server's address."""

    database: DatabaseSettings = DatabaseSettings.of(name="notifications", user="notification_app")
    broker: BrokerSettings = BrokerSettings.of(user="notification")
    redis: RedisSettings = RedisSettings.of(user="notification")
    rate: RateSettings = RateSettings()
    shedding: SheddingSettings = SheddingSettings()
    effect: EffectSettings = EffectSettings()

    # Empty if no variable is set, so that the error names each one that is missing.
    smtp: SmtpSettings = Field(default_factory=dict, validate_default=True)
    mail_answer_seconds: float = Field(
        default=600, gt=0, description="how long the mail server may take to say whether it has taken a mail"
    )
    mail_retry_seconds: float = Field(
        default=1800, ge=0, description="until a mail is sent again when the mail server did not say that"
    )

    @property
    def smtp_host(self) -> str:
        return self.smtp.host

    @property
    def smtp_port(self) -> int:
        return self.smtp.port
