"""The chassis, the services and the commands that claim macOS work without the names that only Linux has."""

import subprocess

import pytest

from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.cli.commands import COMMANDS

pytestmark = pytest.mark.slow

CONNECT = """
import asyncio, socket, sys
from chassis.data.cluster import Cluster
from chassis.data.connect import Connector
from chassis.data.settings import DatabaseSettings

async def main():
    settings = DatabaseSettings(hosts=sys.argv[1], name="orders", user="order_app", password=sys.argv[2])
    connection = await Connector(settings, "primary", Cluster()).connect()
    end = connection._transport.get_extra_info("socket")
    print(await connection.fetchval("SELECT 1"), end.getsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE))
    await connection.close()

asyncio.run(main())
"""


def on_macos(code, *words):
    program = f"from outside import as_on_macos; as_on_macos.pretend()\n{code}"
    done = subprocess.run([PYTHON, "-c", program, *words], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_every_module_of_the_services_and_the_portable_commands_imports():
    files = [
        file
        for file in CHECKOUT.glob("services/*/*/**/*.py")
        if not {"tests", "versions"} & {*file.relative_to(CHECKOUT).parts}
    ]
    names = {".".join(file.relative_to(CHECKOUT).with_suffix("").parts[2:]) for file in files}
    # An `app` reads its settings, and a `__main__` or an `env` runs, when it is imported.
    modules = {name.removesuffix(".__init__") for name in names if not name.endswith((".__main__", ".env"))}
    modules = {name for name in modules if name.startswith("chassis") or not name.endswith(".app")}
    assert {"chassis.data.connect", "chassis.fixtures", "order.handlers"} <= modules
    commands = [command.name for command in COMMANDS.values() if "Linux" not in command.needs]
    code = f"""
import contextlib, importlib, sys
from quicksand.cli import program
for module in {sorted(modules)}:
    importlib.import_module(module)
for name in {commands}:
    sys.argv, streams = ["quicksand", *name.split(), "--help"], (sys.stdout, sys.stderr)
    with contextlib.suppress(SystemExit):
        program.main()
    sys.stdout, sys.stderr = streams
"""
    said = on_macos(code)
    assert [name for name in commands if f"usage: quicksand {name} " not in said] == []


def test_generate_writes_the_same_files():
    on_macos("from quicksand.cli import program; program.main()", "generate", "--check")


def test_the_chassis_connects_over_tcp_with_keep_alive(stack):
    assert on_macos(CONNECT, f"127.0.0.1:{stack.ports['postgres-primary']}", stack.secret("order_app")) == "1 5\n"


def test_the_tests_ask_for_a_database_where_they_cannot_start_one(tmp_path):
    code = """
import pathlib, sys
from quicksand.runtimes.native import temporary
from quicksand.base.errors import StackError
temporary.postgres.INSTALLED = pathlib.Path(sys.argv[1])
try:
    temporary.temporary_postgres().__enter__()
except StackError as error:
    print(error)
"""
    assert "TEST_DATABASE_URL=" in on_macos(code, tmp_path)
