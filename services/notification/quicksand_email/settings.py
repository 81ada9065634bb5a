"""The settings of the email engine."""

import re
from typing import ClassVar, Literal, Self

from pydantic import Field, SecretStr, ValidationInfo, field_validator, model_validator

from chassis.cache import RedisSettings
from chassis.effects import EffectSettings
from chassis.overload import RateSettings, SheddingSettings
from chassis.runtime import TlsSettings, Variables
from chassis.service import ServiceSettings
from quicksand_email.message import DEFAULT_FROM, Mailbox, Sender

IMPLICIT_TLS_PORT = 465  # RFC 8314
SIMULATOR_SECONDS = 10.0


class SmtpSettings(TlsSettings):
    """The mail server. With `tls` set, nothing is sent to a server that does not offer TLS."""

    variables: ClassVar[Variables] = Variables.of("smtp")

    host: str = Field(description="SMTP host")
    port: int = Field(ge=1, le=65535, description="SMTP port")
    tls_mode: Literal["auto", "starttls", "implicit"] = Field(
        default="auto", description="how TLS begins: `starttls`, `implicit`, or `auto`, which is implicit on port 465"
    )
    user: str = Field(default="", description="SMTP user, only with TLS; empty: no authentication")
    password: SecretStr = Field(default=SecretStr(""), description="the user's password")
    ehlo_name: str = Field(
        default="", description="host name in the SMTP greeting; empty: the sender's domain, then this host's name"
    )
    max_connections: int = Field(
        default=0, ge=0, description="maximum of an instance's SMTP connections, including idle ones; 0: no limit"
    )

    @property
    def implicit_tls(self) -> bool:
        """Whether TLS begins with the connection, and not after STARTTLS."""
        return self.tls and (self.port == IMPLICIT_TLS_PORT if self.tls_mode == "auto" else self.tls_mode == "implicit")

    @field_validator("tls_mode")
    @classmethod
    def check_mode(cls, value: str, info: ValidationInfo) -> str:
        if value != "auto" and info.data.get("tls") is False:
            raise ValueError("is set while TLS is off: set QS_SMTP_TLS=true, or remove it")
        return value

    @field_validator("ehlo_name")
    @classmethod
    def check_ehlo_name(cls, value: str) -> str:
        if not re.fullmatch(r"[\w.-]*|\[[\w.:]+\]", value, re.ASCII):
            raise ValueError("is not a host name: write one such as app.example.com, or an address as [192.0.2.1]")
        return value

    @model_validator(mode="after")
    def check_login(self) -> Self:
        """Require TLS for a login, so that the password is never sent in the clear."""
        if self.user and not self.tls:
            raise ValueError("has a user while TLS is off, which would expose the password: set QS_SMTP_TLS=true")
        if bool(self.user) != bool(self.password.get_secret_value()):
            raise ValueError("has only one of user and password: set QS_SMTP_USER and the secret 'smtp_password'")
        return self


class EmailSettings(ServiceSettings):
    """The mail server, and the emails' sender and templates. A subclass adds `database`, `broker` and `redis`."""

    redis: RedisSettings
    rate: RateSettings = RateSettings()
    shedding: SheddingSettings = SheddingSettings()
    effect: EffectSettings = EffectSettings()

    # The default is an empty dict, so that validation names each missing QS_SMTP_ variable.
    smtp: SmtpSettings = Field(default_factory=dict, validate_default=True)
    mail_from: str = Field(default=DEFAULT_FROM, description="the emails' sender: an address, with or without a name")
    mail_reply_to: str = Field(default="", description="where replies go, in the same form; empty: to the sender")
    mail_templates_dir: str = Field(
        default="", description="a directory of custom templates: absolute, or relative to the service's package"
    )
    mail_answer_seconds: float = Field(
        default=600, gt=0, description="timeout for the SMTP server's reply to the end of an email's data"
    )
    mail_retry_seconds: float = Field(
        default=1800, ge=0, description="delay before an email is resent if that reply never came"
    )
    mail_simulator_host: str = Field(
        default="", description="while the SMTP host is this one, the reply's timeout and the resend default to 10 s"
    )

    @field_validator("mail_from", "mail_reply_to")
    @classmethod
    def check_mailbox(cls, value: str, info: ValidationInfo) -> str:
        if value or info.field_name == "mail_from":
            Mailbox.parse(value)
        return value

    def mail_seconds(self, field: Literal["mail_answer_seconds", "mail_retry_seconds"]) -> float:
        """Return one of the two times. Only the simulator gets a short default: a real server would get duplicates."""
        is_short = self.smtp.host == self.mail_simulator_host and field not in self.model_fields_set
        return SIMULATOR_SECONDS if is_short else float(getattr(self, field))

    @property
    def smtp_effect(self) -> EffectSettings:
        """The `effect` settings with concurrency capped at the connection limit, so queueing uses up no timeout."""
        concurrency = min(self.effect.concurrency, self.smtp.max_connections or self.effect.concurrency)
        return self.effect.model_copy(update={"concurrency": concurrency})

    @property
    def sender(self) -> Sender:
        return Sender(Mailbox.parse(self.mail_from), Mailbox.parse(self.mail_reply_to) if self.mail_reply_to else None)
