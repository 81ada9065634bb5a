"""The settings of a webhook route."""

from pydantic import Field, SecretStr

from chassis.runtime import SettingsGroup
from chassis.runtime.settings import SecretFile


class WebhookSettings(SettingsGroup):
    """The signing secrets and limits for one sender's webhooks. As a field `webhook`, it reads `QS_WEBHOOK_*`."""

    secret: SecretStr = Field(
        default=SecretStr(""), description="the webhooks' signing secret; empty: every webhook is rejected"
    )
    previous_secret: SecretStr = Field(
        default=SecretStr(""), description="a second signing secret that is accepted during a rotation"
    )
    tolerance_seconds: float = Field(
        default=300,
        gt=0,
        allow_inf_nan=False,
        description="how far a signature's timestamp may be in the past or the future",
    )
    max_bytes: int = Field(default=64 * 1024, ge=1, description="size limit of a webhook's body")

    def secrets(self) -> list[str]:
        """Return the secrets that are accepted now. A secret's file is reread on each call, and has one per line."""
        found: list[str] = []
        for secret in (self.secret, self.previous_secret):
            found += secret.lines if isinstance(secret, SecretFile) else [secret.get_secret_value().strip()]
        return [each for each in dict.fromkeys(found) if each]
