"""The settings of the database connection."""

from typing import Annotated, ClassVar

from pydantic import AfterValidator, Field, SecretStr, ValidationError

from chassis.runtime import CheckedSettings, SettingsError, TlsSettings, Variables
from chassis.runtime.settings import format_errors

MAX_PORT = 65535


def split_nodes(hosts: str) -> list[tuple[str, int]]:
    """Parse `a:5432,b:5432` into (host, port) pairs. Raises `ValueError` that names the malformed part."""
    nodes = []
    for part in hosts.split(","):
        host, _, port = part.strip().rpartition(":")
        if not host or not port.isdigit() or not 1 <= int(port) <= MAX_PORT:
            raise ValueError(f"'{part}' is not host:port")
        nodes.append((host, int(port)))
    return nodes


def _checked(hosts: str) -> str:
    split_nodes(hosts)
    return hosts


Hosts = Annotated[str, AfterValidator(_checked)]


class DatabaseSettings(TlsSettings):
    """The addresses of the Postgres nodes, the credentials and the pool size: the variables `QS_DATABASE_*`."""

    variables: ClassVar[Variables] = Variables.of("database")

    hosts: Hosts = Field(description="host:port of every node, in any order: a:5432,b:5432")
    name: str = Field(description="database name")
    user: str = Field(description="database role")
    password: SecretStr = Field(description="the role's password")
    pool_size: int = Field(default=10, ge=2, description="size of each connection pool: HTTP, workers, replica")
    serializable: bool | None = Field(
        default=None,
        description="`false`: READ COMMITTED; `true`: SERIALIZABLE; unset: that too, unless an instance has `false`",
    )
    owner: str = Field(default="", description="the role that migrates; empty: the service's name and `_owner`")
    extensions: str = Field(default="", description="required Postgres extensions, with commas; from `service.toml`")
    asynchronous_standbys: bool = Field(
        default=False, description="`check` accepts that commits wait for no standby, although a failover can lose them"
    )

    def owner_of(self, service: str) -> str:
        return self.owner or f"{service}_owner"

    @property
    def nodes(self) -> list[tuple[str, int]]:
        return split_nodes(self.hosts)


class MigrationSettings(CheckedSettings):
    """The settings of a migration job, which connects as the schema's owner.

    The job reads only those of the service's environment variables that locate the database, and ignores the others.
    """

    database_hosts: Hosts
    database_name: str = ""
    database_owner: str = ""
    database_extensions: str = ""
    database_tls: bool = False
    database_ca_file: str = ""
    database_certificate_file: str = ""
    database_key_file: str = ""
    owner_password: SecretStr = Field(description="the password of the schema's owner")

    def database(self, service: str, usual_name: str) -> DatabaseSettings:
        """Return the owner's connection settings. Raises `SettingsError` if a TLS file is invalid."""
        try:
            return DatabaseSettings(
                hosts=self.database_hosts,
                name=self.database_name or usual_name,
                user=self.database_owner or f"{service}_owner",
                password=self.owner_password,
                extensions=self.database_extensions,
                tls=self.database_tls,
                ca_file=self.database_ca_file,
                certificate_file=self.database_certificate_file,
                key_file=self.database_key_file,
            )
        except ValidationError as error:
            raise SettingsError(format_errors(type(self), error, group="database")) from None
