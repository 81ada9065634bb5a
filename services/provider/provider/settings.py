"""The provider's settings."""

from pathlib import Path

from pydantic import Field, HttpUrl, SecretStr, field_validator

from chassis.runtime import BaseProcessSettings
from chassis.webhooks import sign


class Settings(BaseProcessSettings):
    data_dir: Path = Field(description="data directory")
    public_url: HttpUrl | None = Field(
        default=None, description="where a customer's browser reaches it; by default `localhost` with its port"
    )
    webhook_url: HttpUrl | None = Field(default=None, description="where it sends webhooks")
    webhook_secret: SecretStr = Field(default=SecretStr(""), description="signs webhooks; without it none are sent")

    @field_validator("webhook_secret")
    @classmethod
    def can_sign(cls, secret: SecretStr) -> SecretStr:
        if secret.get_secret_value():
            # A trial signature, which raises `ValueError` for a malformed secret.
            sign(secret.get_secret_value(), "", 0, b"")
        return secret
