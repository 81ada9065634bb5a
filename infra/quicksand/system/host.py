"""The services and their databases. They are set up once, and reset for each history."""

from collections.abc import AsyncIterator
from contextlib import AbstractContextManager, AsyncExitStack, asynccontextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.system import logs, network, storage
from quicksand.system.clock import Clock
from quicksand.system.composition import Secrets, compose
from quicksand.system.fakes import Fakes
from quicksand.system.instance import Instance


class Host:
    def __init__(self, instances: dict[str, Instance], secrets: Secrets) -> None:
        self.instances = instances
        self.secrets = secrets
        self.fakes = Fakes()
        for name, instance in instances.items():
            for client in instance.clients:
                self.fakes.redirect(name, client)

    def offline(self, service: str) -> AbstractContextManager[None]:
        """Inside, only Postgres can be reached. Another connection is noted in `fakes.missing`."""
        [(_, port)] = self.instances[service].storage.settings.nodes
        return network.closed(port, partial(self.fakes.refuse_connection, service))

    def owner(self, path: str) -> str:
        """The service to which the edge routes this path. Raises `StackError`."""
        prefixes = {prefix: name for name, service in SERVICES.items() for prefix in service.paths}
        matching = [prefix for prefix in prefixes if f"{path.partition('?')[0]}/".startswith(f"{prefix}/")]
        if not matching:
            raise StackError(f"no service has the path {path}: it must begin with one of {', '.join(prefixes)}")
        return prefixes[max(matching, key=len)]


@asynccontextmanager
async def hosted(address: str) -> AsyncIterator[Host]:
    """The project's services, with new databases on the Postgres at this URL. Raises `StackError`."""
    async with AsyncExitStack() as stack:
        secrets, instances = Secrets(Path(stack.enter_context(TemporaryDirectory()))), {}
        with logs.captured(lambda _: None):
            for name in SERVICES:
                database = await stack.enter_async_context(storage.created(address, name))
                instances[name] = Instance(compose(name, database.settings, secrets), database)
                await database.migrate(name)
            host = Host(instances, secrets)
            with Clock().installed():
                host.fakes.reset()
                for name, instance in instances.items():
                    with host.offline(name):
                        await instance.open(stack)
                    await instance.storage.keep_baseline()
        yield host
