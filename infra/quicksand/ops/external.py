"""The environment with which an external service connects to a stack: docs/reference/external-services.md."""

from quicksand.base.services import Service
from quicksand.stack import Stack, StackError
from quicksand.topology.files import read_definitions
from quicksand.topology.management import Management, ManagementError
from quicksand.topology.partitions import with_live_partitions


def variables(stack: Stack, service: Service) -> dict[str, str]:
    """Return the variables with the service's broker account, vhost and current queues. Raises `StackError`."""
    addresses = stack.addresses
    management = Management(addresses["MANAGEMENT_URL"], "monitor", stack.secret("monitor"))
    try:
        if service.vhost not in {row["name"] for row in management.get("vhosts")}:
            raise StackError(f"the broker does not know {service.name} yet: run quicksand generate, then quicksand up")
        queues = with_live_partitions(read_definitions(), management)["queues"]
    except ManagementError as error:
        raise StackError(f"the broker cannot be queried for the queues of {service.name}: {error}") from None
    host, _, port = addresses["AMQP_ADDRESS"].rpartition(":")
    return {
        "QS_BROKER_HOST": host,
        "QS_BROKER_PORT": port,
        "QS_BROKER_USER": service.name,
        "QS_BROKER_PASSWORD": stack.secret(service.name),
        "QS_BROKER_VHOST": service.vhost,
        "QS_BROKER_QUEUES": " ".join(
            sorted(f"{row['vhost']}/{row['name']}" for row in queues if row["name"].startswith(f"{service.name}.p"))
        ),
    }
