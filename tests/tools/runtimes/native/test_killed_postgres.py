"""A stack whose processes were all killed, while init has not reaped them yet."""

import os
import signal
import subprocess
import tempfile
from contextlib import ExitStack
from pathlib import Path

from quicksand.base.waiting import until
from quicksand.runtimes.native import lifecycle, postgres, processes
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.temporary import DIE_WITH_PARENT, INITDB, OPTIONS

WAIT_SECONDS = 60


def test_after_down_postgres_starts_beside_the_zombie_of_its_predecessor() -> None:
    with ExitStack() as cleanup:
        layout = Layout(Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir="/tmp"))))
        layout.root.chmod(0o755)
        node, programs = postgres.NODES[0], postgres.binaries()
        postgres.configure(layout, node, {})
        data, socket = postgres.cluster(layout, node), layout.postgres_socket(node)
        as_server = {"cwd": layout.data(node), "user": postgres.user()}
        subprocess.run([programs / "initdb", "-D", data, *INITDB], check=True, **as_server)

        def accepts() -> bool:
            return not subprocess.run([programs / "pg_isready", "-q", "-h", socket], check=False).returncode

        def start() -> int:
            command = [*DIE_WITH_PARENT, programs / "postgres", "-D", data, "-k", socket, *OPTIONS]
            server = cleanup.enter_context(subprocess.Popen(command, **as_server))
            cleanup.callback(server.send_signal, signal.SIGQUIT)
            assert until(lambda: server.poll() is not None or accepts(), WAIT_SECONDS)
            assert server.poll() is None
            return server.pid

        processes.kill(killed := start())
        os.waitid(os.P_PID, killed, os.WEXITED | os.WNOWAIT)  # leaves the zombie
        lifecycle.down(layout, volumes=False)
        start()
