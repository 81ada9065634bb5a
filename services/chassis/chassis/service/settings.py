"""The settings that every service has. A service adds its own fields, and a group for each optional component."""

from typing import Self

from pydantic import Field, field_validator, model_validator

from chassis.data import DatabaseSettings
from chassis.http.keys import TokenSettings
from chassis.messaging import BrokerSettings
from chassis.messaging.partitions.partitioning import STRATEGIES, strategy_of
from chassis.runtime import BaseProcessSettings
from chassis.runtime.crash_points import Fault
from chassis.schema.tables import MAX_RETENTION_DAYS, OUTBOX_RETENTION_DAYS


class ServiceSettings(BaseProcessSettings):
    """The base of a service's `Settings`. Each field is a variable: `internal_port` is `QS_INTERNAL_PORT`.

    A subclass adds its own fields, and the `SettingsGroup` of each optional component, such as `redis: RedisSettings`.
    For the meaning of each variable, see docs/reference/settings.md.
    """

    internal_port: int = Field(ge=1, le=65535, description="the port for health checks and metrics")
    database: DatabaseSettings
    broker: BrokerSettings
    token: TokenSettings = Field(default_factory=TokenSettings)

    partitioning: str = Field(
        default="hash",
        description=f"partitioning strategy: {', '.join(STRATEGIES)}, or your own `package.module:function`",
    )
    event_retention_days: int = Field(
        default=OUTBOX_RETENTION_DAYS,
        ge=OUTBOX_RETENTION_DAYS,
        le=MAX_RETENTION_DAYS,
        description="how long the outbox keeps events for a backfill, 7 to 90; above 30 it also extends the inbox",
    )
    await_backfill: bool = Field(
        default=False, description="a new service consumes nothing until `quicksand backfill` has run"
    )
    otlp_endpoint: str = Field(
        default="", description="URL of the OTLP/HTTP collector for traces; empty: tracing is off"
    )
    otlp_logs_endpoint: str = Field(
        default="", description="URL of an OTLP/HTTP collector that gets every log line, too; empty: none"
    )
    fault: str | None = Field(None, validation_alias="FAULT", description="a crash point; rejected in production")
    breakpoints: bool = Field(
        default=False, description="timeouts pause at a breakpoint; set by `quicksand debug`, rejected in production"
    )

    @model_validator(mode="after")
    def check_breakpoints(self) -> Self:
        if self.breakpoints and self.environment == "production":
            raise ValueError("QS_BREAKPOINTS must not be set in production")
        return self

    @model_validator(mode="after")
    def check_fault(self) -> Self:
        """Validate `FAULT`, which names a point in the code at which to crash. Reject it in production."""
        if self.fault is not None:
            Fault.parse(self.fault)
            if self.environment == "production":
                raise ValueError("FAULT must not be set in production")
        return self

    @field_validator("partitioning")
    @classmethod
    def check_partitioning(cls, value: str) -> str:
        strategy_of(value)
        return value

    @field_validator("otlp_endpoint", "otlp_logs_endpoint")
    @classmethod
    def check_endpoint(cls, value: str) -> str:
        if value and not value.startswith(("http://", "https://")):
            raise ValueError(f"'{value}' is not a URL such as http://tempo:4318")
        return value


class SidecarSettings(ServiceSettings):
    """The base of a sidecar's `Settings`. `database` is the application's database. See docs/how-to/sidecars.md."""

    application_role: str = Field(min_length=1, description="the application's database role, which calls `emit_event`")

    @field_validator("database")
    @classmethod
    def follow_application(cls, value: DatabaseSettings) -> DatabaseSettings:
        """Default to READ COMMITTED, as the application does. Locks would not protect a serializable read from it."""
        return value.model_copy(update={"serializable": bool(value.serializable)})
