"""A payment service's settings."""

import re
from typing import Self

from pydantic import Field, SecretStr, ValidationInfo, field_validator, model_validator

from chassis.cache import RedisSettings
from chassis.effects import EffectSettings
from chassis.overload import RateSettings, SheddingSettings
from chassis.runtime import SettingsGroup
from chassis.service import ServiceSettings
from chassis.webhooks import WebhookSettings
from quicksand_payment.core.polling import Waiting

# The least timeout allowed with Stripe, whose confirmation can wait seconds for the card's bank.
STRIPE_TIMEOUT_SECONDS = 5


class StripeSettings(SettingsGroup):
    """The account at Stripe."""

    api_key: SecretStr = Field(default=SecretStr(""), description="Stripe's secret or restricted API key")
    api_base: str = Field(
        default="https://api.stripe.com", pattern=r"^https?://", description="URL of Stripe's API, or of a stand-in"
    )
    return_url: str = Field(
        default="",
        pattern=r"^$|^[a-zA-Z][a-zA-Z0-9+.-]*://",
        description="where the customer returns after 3-D Secure, with the subject in place of `{order_id}`, or of"
        " the service's own noun; empty: clients use Stripe's SDK with the client secret",
    )
    search: bool = Field(
        default=True,
        description="search for a subject's earlier charge if its idempotency key may have expired; turn it off only"
        " for an account without Stripe's search, where a restore can then charge twice",
    )

    @model_validator(mode="after")
    def check_key(self) -> Self:
        key = self.api_key.get_secret_value()
        if key and not re.fullmatch(r"[sr]k_\w+", key, re.ASCII):
            raise ValueError("has no API key in 'stripe_api_key': use one that begins with sk_ or rk_")
        if key and key[2:8] != "_test_" and not self.api_base.startswith("https://"):
            raise ValueError("has a live key, which HTTP would expose: use an https:// URL in QS_STRIPE_API_BASE")
        return self


class PaymentSettings(ServiceSettings):
    """The payment provider's address, and the timeouts. A service's `Settings` adds its accounts."""

    redis: RedisSettings
    rate: RateSettings = RateSettings()
    shedding: SheddingSettings = SheddingSettings()
    effect: EffectSettings = EffectSettings()
    webhook: WebhookSettings = WebhookSettings()
    stripe: StripeSettings = StripeSettings()

    provider: str = Field("simulator", description="the provider: `simulator`, `stripe`, or a gateway of the service")
    provider_url: str = Field("", pattern=r"^$|^https?://", description="URL of the simulator; required with it")
    charge_give_up_seconds: float = Field(
        30,
        gt=0,
        description="time from a request's arrival until its open charge is voided; keep it above the effect lease",
    )
    charge_retry_for_seconds: float = Field(
        0,
        ge=0,
        le=30 * 24 * 3600,
        description="time from a charge's first call until it is voided, for batches such as an invoice run; above 0,"
        " it replaces `QS_CHARGE_GIVE_UP_SECONDS`",
    )
    action_ttl_seconds: float = Field(
        Waiting.action_ttl_seconds,
        gt=0,
        le=7 * 24 * 3600,
        description="time for a customer to confirm a payment at the bank",
    )
    off_session_ttl_seconds: float = Field(
        Waiting.off_session_ttl_seconds,
        gt=0,
        le=7 * 24 * 3600,
        description="replaces `QS_ACTION_TTL_SECONDS` for a charge of a saved card, whose customer is not present",
    )
    void_unconfirmed: bool = Field(
        default=False,
        description="void and decline a charge that is unconfirmed after `QS_ACTION_TTL_SECONDS`, instead of waiting"
        " for its subject's cancellation",
    )
    provider_poll_seconds: float = Field(
        Waiting.poll_seconds,
        gt=0,
        le=3600,
        description="time without a webhook until the provider is asked about a confirmation or a refund; it doubles"
        " after each poll, up to 4 times this for a confirmation and 1,024 times for a refund",
    )

    @field_validator("provider_url")
    @classmethod
    def require_url(cls, value: str, info: ValidationInfo) -> str:
        if not value and info.data.get("provider") == "simulator":
            raise ValueError("is not set")
        return value

    @model_validator(mode="after")
    def check_stripe(self) -> Self:
        """Require an API key, and a timeout that normal calls meet; a shorter one would keep the circuit open."""
        if self.provider == "stripe" and not self.stripe.api_key.get_secret_value():
            raise ValueError("Stripe needs an API key: set the secret 'stripe_api_key', or QS_STRIPE_API_KEY")
        if self.provider == "stripe" and self.effect.timeout_seconds < STRIPE_TIMEOUT_SECONDS:
            raise ValueError(
                f"Stripe needs a timeout of at least {STRIPE_TIMEOUT_SECONDS} s: set QS_EFFECT_TIMEOUT_SECONDS=10"
            )
        return self

    @model_validator(mode="after")
    def give_up_after_a_lease(self) -> Self:
        """Require the deadline to outlast a job's lease, so that a charge is retried if its instance dies."""
        limit = "charge_retry_for_seconds" if self.charge_retry_for_seconds else "charge_give_up_seconds"
        if self.effect.lease_seconds >= getattr(self, limit):
            raise ValueError(f"effect_lease_seconds must be less than {limit}")
        return self
