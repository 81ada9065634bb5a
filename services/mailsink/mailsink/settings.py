"""The mail sink's settings."""

from pathlib import Path

from pydantic import Field

from chassis.runtime import BaseProcessSettings


class Settings(BaseProcessSettings):
    """The SMTP port and the data directory. The API is served on the inherited `http_port`."""

    smtp_port: int = Field(ge=1, le=65535, description="SMTP port")
    data_dir: Path = Field(description="data directory")
