"""The settings for Redis."""

from typing import ClassVar

from pydantic import Field, SecretStr

from chassis.runtime import TlsSettings, Variables


class RedisSettings(TlsSettings):
    """The address, credentials and timeout for Redis: the variables `QS_REDIS_*`."""

    variables: ClassVar[Variables] = Variables.of("redis")

    host: str = Field(description="Redis host")
    port: int = Field(default=6379, ge=1, le=65535, description="Redis port")
    user: str = Field(description="Redis ACL user, and the prefix of the service's keys")
    password: SecretStr = Field(description="the user's password")
    timeout_seconds: float = Field(default=0.05, gt=0, description="timeout of one call, including connecting")
