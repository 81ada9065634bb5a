"""Keeps the module names of earlier releases working after a move, both for `import` and for `python -m`."""

import sys
from importlib import import_module
from importlib.machinery import ModuleSpec
from types import CodeType, ModuleType

# A package's modules have moved with it, unless they are listed. NAME.__main__ is what `python -m NAME` ran.
MOVED = {
    "quicksand.admin": "quicksand.ops.admin",
    "quicksand.autoscale": "quicksand.ops.autoscale",
    "quicksand.backup": "quicksand.ops.backup",
    "quicksand.backup.settings": "quicksand.base.backup_settings",
    "quicksand.bearer": "quicksand.clients.tokens",
    "quicksand.bearer.__main__": "quicksand.ops.token",
    "quicksand.bearer.tokens": "quicksand.clients.tokens",
    "quicksand.bench": "shop.bench",
    "quicksand.bench.cpu": "quicksand.load.cpu",
    "quicksand.bench.idle": "quicksand.ops.idle",
    "quicksand.check": "quicksand.ops.check.__main__",
    "quicksand.checkout": "quicksand.base.checkout",
    "quicksand.cli.output": "quicksand.base.output",
    "quicksand.cli.parser": "quicksand.base.parser",
    "quicksand.client": "shop.client",
    "quicksand.command": "quicksand.clients.command",
    "quicksand.compatibility": "quicksand.dev.compatibility",
    "quicksand.compose": "quicksand.runtimes.compose",
    "quicksand.compose.building": "quicksand.runtimes.docker.building",
    "quicksand.compose.container_stack": "quicksand.runtimes.docker.container_stack",
    "quicksand.compose.containers": "quicksand.runtimes.docker.containers",
    "quicksand.compose.docker": "quicksand.runtimes.docker",
    "quicksand.compose.engine": "quicksand.runtimes.docker.engine",
    "quicksand.compose.images": "quicksand.runtimes.docker.images",
    "quicksand.compose.ports": "quicksand.runtimes.docker.ports",
    "quicksand.compose.preflight": "quicksand.runtimes.docker.preflight",
    "quicksand.compose.production": "quicksand.runtimes.docker.production",
    "quicksand.compose_files": "quicksand.base.compose_files",
    "quicksand.conflicts": "quicksand.dev.generate.conflicts",
    "quicksand.contrast": "shop.experiments.contrast",
    "quicksand.control_room.books": "quicksand.control_room.verification",
    "quicksand.control_room.lookout": "quicksand.control_room.poller",
    "quicksand.control_room.seen": "quicksand.control_room.snapshot",
    "quicksand.declarations": "quicksand.base.declarations",
    "quicksand.demo.expiry": "shop.demo.expiry",
    "quicksand.demo.shop": "shop.demo.shop",
    "quicksand.demo.stories": "shop.demo.stories",
    "quicksand.dev.scaffold.words": "quicksand.dev.scaffold.plurals",
    "quicksand.doctor": "quicksand.ops.doctor",
    "quicksand.drill.generated": "shop.generated.drills",
    "quicksand.drill.simulated": "shop.faults.simulated",
    "quicksand.drill.steered": "quicksand.drill.controlled",
    "quicksand.env_file": "quicksand.base.env_file",
    "quicksand.errors": "quicksand.base.errors",
    "quicksand.experiments": "shop.experiments",
    "quicksand.failures": "quicksand.base.failures",
    "quicksand.generate": "quicksand.dev.generate.__main__",
    "quicksand.hands": "quicksand.runtimes.remote.agent",
    "quicksand.history": "shop.experiments.history",
    "quicksand.home": "quicksand.base.home",
    "quicksand.killed": "quicksand.base.killed",
    "quicksand.load.journeys": "quicksand.load.dispatcher",
    "quicksand.locks": "quicksand.base.locks",
    "quicksand.meters": "quicksand.metrics",
    "quicksand.native": "quicksand.runtimes.native",
    "quicksand.observe.declared": "quicksand.metrics.declared",
    "quicksand.observe.preview.words": "quicksand.observe.preview.formatting",
    "quicksand.observe.prometheus": "quicksand.clients.prometheus",
    "quicksand.openapi": "quicksand.dev.generate",
    "quicksand.openapi.generated": "quicksand.dev.generate.openapi",
    "quicksand.openapi.headers": "quicksand.dev.generate.headers",
    "quicksand.own_servers": "quicksand.base.own_servers",
    "quicksand.partitions": "quicksand.ops.partitions",
    "quicksand.plain_yaml": "quicksand.base.plain_yaml",
    "quicksand.plot": "quicksand.observe.plot",
    "quicksand.primary": "quicksand.clients.primary",
    "quicksand.reached": "quicksand.runtimes.remote.network_faults",
    "quicksand.reconcile": "shop.reconcile",
    "quicksand.redis": "quicksand.dev.generate",
    "quicksand.redis.generated": "quicksand.dev.generate.redis",
    "quicksand.reference": "quicksand.dev.generate.reference",
    "quicksand.release": "quicksand.dev.release",
    "quicksand.remote": "quicksand.runtimes.remote.stack",
    "quicksand.room": "quicksand.control_room",
    "quicksand.room.orders": "shop.control_room.orders",
    "quicksand.runtime": "quicksand.runtimes",
    "quicksand.runtime.__main__": "quicksand.ops.lifecycle",
    "quicksand.runtime.choice": "quicksand.runtimes.select",
    "quicksand.runtime.faults": "quicksand.ops.faults",
    "quicksand.runtime.starting": "quicksand.ops.starting",
    "quicksand.runtimes.compose.changing": "quicksand.runtimes.compose.update",
    "quicksand.scaffold": "quicksand.dev.scaffold",
    "quicksand.scaling": "shop.experiments.scaling",
    "quicksand.services": "quicksand.base.services",
    "quicksand.services.compose": "quicksand.dev.generate.compose",
    "quicksand.services.generated": "quicksand.dev.generate.services",
    "quicksand.simulators": "shop.simulators",
    "quicksand.stack.addresses": "quicksand.base.addresses",
    "quicksand.stack.certificates": "quicksand.base.certificates",
    "quicksand.stack.keys": "quicksand.base.keys",
    "quicksand.stack.passwords": "quicksand.base.passwords",
    "quicksand.stack.ports": "quicksand.base.ports",
    "quicksand.stack.waiting": "quicksand.base.waiting",
    "quicksand.story": "quicksand.ops.story",
    "quicksand.strategies": "shop.experiments.strategies",
    "quicksand.structure": "quicksand.dev.structure",
    "quicksand.swarm": "quicksand.runtimes.swarm",
    "quicksand.swarm.generated": "quicksand.dev.generate.swarm",
    "quicksand.text": "quicksand.base.text",
    "quicksand.tools": "quicksand.cli",
    "quicksand.tools.__main__": "quicksand.cli.container",
    "quicksand.tools.as_service": "quicksand.ops.as_service",
    "quicksand.tools.report": "quicksand.load.report.__main__",
    "quicksand.twophase": "shop.experiments.twophase",
    "quicksand.verify.addresses": "quicksand.clients.addresses",
    "quicksand.verify.amounts": "shop.invariants.amounts",
    "quicksand.verify.broker": "quicksand.clients.broker",
    "quicksand.verify.client_record": "shop.history.client_record",
    "quicksand.verify.closed": "shop.invariants.closed",
    "quicksand.verify.database": "quicksand.clients.database",
    "quicksand.verify.endings": "shop.invariants.endings",
    "quicksand.verify.exchange": "shop.history.exchange",
    "quicksand.verify.facts": "shop.invariants.facts",
    "quicksand.verify.http": "quicksand.clients.http",
    "quicksand.verify.lines": "shop.history.lines",
    "quicksand.verify.liveness": "shop.invariants.liveness",
    "quicksand.verify.lost": "shop.invariants.lost",
    "quicksand.verify.mails": "shop.invariants.mails",
    "quicksand.verify.money": "shop.invariants.money",
    "quicksand.verify.needs": "quicksand.ops.check.needs",
    "quicksand.verify.outside": "shop.invariants.outside",
    "quicksand.verify.promises": "shop.invariants.acknowledgements",
    "quicksand.verify.reads": "shop.invariants.reads",
    "quicksand.verify.responses": "shop.invariants.responses",
    "quicksand.verify.rows": "shop.invariants.rows",
    "quicksand.verify.servers": "quicksand.clients.servers",
    "quicksand.verify.spellings": "shop.history.spellings",
    "quicksand.verify.statements": "shop.invariants.statements",
    "quicksand.verify.stock": "shop.invariants.stock",
    "quicksand.verify.told": "shop.history.client_record",
    "quicksand.verify.witnesses": "shop.invariants.external_reader",
    "quicksand.watch": "quicksand.observe.watch",
    "shop.invariants.promises": "shop.invariants.acknowledgements",
    "shop.invariants.witnesses": "shop.invariants.external_reader",
    "shop.journeys.wishes": "shop.journeys.choices",
}


def successor(name: str) -> str | None:
    """Return the current name of a moved module, or None if it has not moved."""
    package, _, module = name.rpartition(".")
    if name in MOVED or not package:
        return MOVED.get(name)
    moved = successor(package)
    return moved and f"{moved}.{module}"


def entry_point(name: str) -> str:
    """Return the module to run for `python -m NAME`."""
    return (MOVED.get(f"{name}.__main__") or successor(name) or name).removesuffix(".__main__")


class Finder:
    """An import hook that finds and loads modules by their former names.

    It is first in `sys.meta_path`: an upgrade leaves the `__pycache__` of a moved package, and Python would import that
    folder as an empty namespace package.
    """

    def find_spec(self, name: str, *_: object) -> ModuleSpec | None:
        moved = successor(name)
        if moved is None:
            return None
        from importlib.util import find_spec  # noqa: PLC0415  only needed for a former name

        try:
            found = find_spec(moved)
        except ModuleNotFoundError:
            return None
        return found and ModuleSpec(name, self, origin=found.origin)  # type: ignore[arg-type]  # importlib.abc is slow to import

    def create_module(self, _: ModuleSpec) -> None:
        """Use Python's default module creation."""

    def exec_module(self, module: ModuleType) -> None:
        """Copy the successor's names into the module. `__path__` lets its former submodules be imported too."""
        moved = import_module(successor(module.__name__) or "")
        public = {name: value for name, value in vars(moved).items() if name == "__all__" or name[:2] != "__"}
        for name, value in [*public.items()]:
            if name.endswith("Stack") and getattr(value, "__module__", "") == moved.__name__:
                public["Stack"] = value  # in releases, every runtime's class had this name
        vars(module).update(public, __path__=[])

    def get_code(self, name: str) -> CodeType:
        """Return the code that `python -m` runs."""
        run = f"import runpy; runpy.run_module({entry_point(name)!r}, run_name='__main__', alter_sys=True)"
        return compile(run, __file__, "exec")


def install() -> None:
    sys.meta_path.insert(0, Finder())
