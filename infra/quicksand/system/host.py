"""Hosts all services and their databases in this process. They are set up once, and reset for each simulated run."""

import gc
from collections.abc import AsyncIterator, Iterator
from contextlib import AbstractContextManager, AsyncExitStack, asynccontextmanager, contextmanager, suppress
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
    def __init__(self, postgres: set[tuple[str, int]], secrets: Secrets) -> None:
        self._postgres = postgres
        self.secrets = secrets
        self.instances: dict[str, Instance] = {}
        self.fakes = Fakes()
        self.warnings = logs.Warnings()  # of all runs in this process
        self.sees_all_rows = False  # whether `World.databases` has prepared the connections

    def offline(self, service: str | None = None) -> AbstractContextManager[None]:
        """Return a context that allows connections only to Postgres, and records other attempts in `fakes.missing`."""
        return network.closed(self._postgres, partial(self.fakes.note_connection, service))

    def owner(self, path: str) -> str:
        """Return the service to which the edge routes this path. Raises `StackError`."""
        prefixes = {prefix: name for name, service in SERVICES.items() for prefix in service.paths}
        matching = [prefix for prefix in prefixes if f"{path.partition('?')[0]}/".startswith(f"{prefix}/")]
        if not matching:
            raise StackError(f"no service has the path {path}: it must begin with one of {', '.join(prefixes)}")
        return prefixes[max(matching, key=len)]


@asynccontextmanager
async def hosted(address: str) -> AsyncIterator[Host]:
    """Start the project's services, with new databases on the Postgres at this URL. Raises `StackError`."""
    async with AsyncExitStack() as stack:
        databases = {name: await stack.enter_async_context(storage.created(address, name)) for name in SERVICES}
        secrets = Secrets(Path(stack.enter_context(TemporaryDirectory())))
        host = Host({node for each in databases.values() for node in each.settings.nodes}, secrets)
        parts = AsyncExitStack()
        try:
            with (
                logs.captured(lambda _: None, partial(host.warnings.add, "a service")),
                host.offline(),
                _without_collection(),
            ):
                await _start(host, databases, parts)
            yield host
        finally:
            with host.offline(), suppress(OSError):  # a service's component may try to connect while closing
                await parts.aclose()


async def _start(host: Host, databases: dict[str, storage.Storage], parts: AsyncExitStack) -> None:
    for name, database in databases.items():
        with _starting(host, name):
            instance = host.instances[name] = Instance(compose(name, database.settings, host.secrets), database)
            await database.migrate(name)
            for client in instance.clients:
                host.fakes.redirect(name, client)
    host.fakes.load()
    with Clock().installed():
        host.fakes.reset()
        for name, instance in host.instances.items():
            with _starting(host, name):
                await instance.open(parts)
                await instance.storage.keep_baseline()


@contextmanager
def _without_collection() -> Iterator[None]:
    """Disable garbage collection during startup, then exempt the objects created so far, which live until exit."""
    gc.disable()
    try:
        yield
    finally:
        gc.freeze()
        gc.enable()


@contextmanager
def _starting(host: Host, service: str) -> Iterator[None]:
    """Block the network while a service starts, and turn a startup failure into a `StackError`."""
    host.fakes.missing = ""
    try:
        with host.offline(service), logs.captured(lambda _: None, partial(host.warnings.add, service)):
            yield
    except (Exception, SystemExit) as error:
        host.fakes.check()
        if isinstance(error, StackError):
            raise
        raise StackError(f"{service} cannot start: {logs.described(error)}") from error
