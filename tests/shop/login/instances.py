"""What the services' instances report about the issuer."""

from quicksand.base.ports import HOST
from quicksand.base.services import SERVICES


def instances(stack) -> list[str]:
    return [name for service in SERVICES for name in stack.plan.instances(service)]


async def without_issuer(stack, session) -> list[str]:
    """The instances whose last fetch of the issuer's keys has failed."""
    found = []
    for name in instances(stack):
        async with session.get(f"http://{HOST}:{stack.ports.internal(name)}/readyz") as response:
            if "issuer" in (await response.json())["degraded"]:
                found.append(name)
    return found
