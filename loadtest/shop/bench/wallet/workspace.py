"""A temporary database, vhost and broker user on the stack's servers, and the consumer's process."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from secrets import token_urlsafe

from pydantic import SecretStr

from chassis.data import Database, DatabaseSettings
from chassis.messaging import BrokerSettings
from chassis.schema import migrations
from chassis.schema.tables import PARTITIONS
from quicksand.base.checkout import PYTHON
from quicksand.base.ports import SPARE_BASE, free_base
from quicksand.runtimes.native import NativeStack, jobs
from quicksand.topology import definitions
from shop.bench.wallet.models import CONTRACT
from shop.experiments.contrast.workspace import management

DATABASE = "bench_wallets"
LOG = "bench-handlers"


@contextmanager
def prepared(stack: NativeStack) -> Iterator[tuple[DatabaseSettings, BrokerSettings]]:
    """Create the empty tables and queues, and remove them afterwards. A killed run's leftovers are removed first."""
    addresses, password = stack.addresses, SecretStr(token_urlsafe())
    host, port = addresses["AMQP_ADDRESS"].split(":")
    # Connect as the superuser through the Unix socket, because pg_hba.conf has no line for this database.
    socket = f"{addresses['PGHOST']}:{addresses['PGPORT']}"
    database = DatabaseSettings(hosts=socket, name=DATABASE, user="postgres", password=password)
    _remove(stack)
    try:
        stack.sql(f"CREATE DATABASE {DATABASE}")
        migrations.upgrade(CONTRACT.service, Database(database))
        api = management(stack)
        api.put("users", CONTRACT.service, body={"password": password.get_secret_value(), "tags": ""})
        for section, rows in definitions.build([CONTRACT], PARTITIONS).items():
            if section != "topic_permissions":  # skipped, because their patterns reject the dots in our service's name
                api.post("definitions", body={section: rows})
        yield database, BrokerSettings(host=host, port=int(port), user=CONTRACT.service, password=password)
    finally:
        _remove(stack)


def _remove(stack: NativeStack) -> None:
    stack.sql(f"DROP DATABASE IF EXISTS {DATABASE} WITH (FORCE)")
    api = management(stack)
    for kind, name in (("vhosts", CONTRACT.vhost), ("users", CONTRACT.service)):
        if any(row["name"] == name for row in api.get(kind)):
            api.delete(kind, name)


@contextmanager
def consuming(
    stack: NativeStack, style: str, database: DatabaseSettings, broker: BrokerSettings
) -> Iterator[subprocess.Popen[bytes]]:
    """Run a consumer process of this style for the duration of the block."""
    port = free_base(SPARE_BASE)
    variables = jobs.environment(stack.layout) | {
        "ENVIRONMENT": "production",  # turns off the fault-injection endpoints, which would need token keys
        "QS_HTTP_PORT": str(port),
        "QS_INTERNAL_PORT": str(port + 1),
        "QS_DATABASE_HOSTS": database.hosts,
        "QS_DATABASE_NAME": database.name,
        "QS_DATABASE_USER": database.user,
        "QS_DATABASE_PASSWORD": database.password.get_secret_value(),
        "QS_DATABASE_SERIALIZABLE": os.environ.get("QS_DATABASE_SERIALIZABLE", "true"),
        "QS_BROKER_HOST": broker.host,
        "QS_BROKER_PORT": str(broker.port),
        "QS_BROKER_USER": broker.user,
        "QS_BROKER_PASSWORD": broker.password.get_secret_value(),
    }
    command = [str(PYTHON), "-m", CONTRACT.service, style]
    with (
        stack.layout.log(LOG).open("wb") as log,
        subprocess.Popen(command, env=variables, stdout=log, stderr=log) as process,  # noqa: S603  our own program
    ):
        try:
            yield process
        finally:
            process.kill()
