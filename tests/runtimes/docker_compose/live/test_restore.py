"""Backups in containers, which have the newest servers. Last, because a restore loses orders."""

import json
import signal
import subprocess
import sys
from collections.abc import AsyncIterator
from pathlib import Path

import aiohttp
import pytest

from docker_compose.live.conftest import compose, inside
from quicksand.base import backup_settings
from quicksand.base.errors import StackError
from quicksand.runtimes.compose import ComposeStack
from quicksand.stack import lock
from restore.signalled import restoring
from restore.story import Scene, deleted_and_restored, restored_beside

pytestmark = [pytest.mark.long, pytest.mark.phase("data_loss")]


@pytest.fixture
async def scene(project: ComposeStack, tmp_path: Path) -> AsyncIterator[Scene]:
    async with aiohttp.ClientSession() as session:
        yield Scene(project, session, tmp_path)


@pytest.mark.server_version
async def test_both_nodes_share_one_store(scene: Scene) -> None:
    taken = await scene.typed("quicksand backup")

    listed = [scene.stack.archive(node, "show") for node in scene.stack.postgres_nodes]
    stored = [json.loads(subprocess.run(words, capture_output=True, check=True).stdout)["backups"] for words in listed]  # noqa: ASYNC221  nothing else runs
    assert "has taken a backup" in taken.said
    assert stored[0][0] == stored[1][0]


def test_up_gives_running_nodes_the_file_in_backup_conf_and_does_not_forget_it(project, tmp_path, monkeypatch):
    (file := tmp_path / "backup.conf").write_text("[global]\nrepo1-retention-full-type=time\nrepo1-retention-full=30\n")
    file.chmod(0o644)
    monkeypatch.setenv(backup_settings.VARIABLE, str(file))
    project.up()
    for node in project.postgres:
        included = project.find(node).execute("sh", "-c", 'cat "$PGBACKREST_CONFIG_INCLUDE_PATH"/*.conf')
        assert included == file.read_text()
    monkeypatch.delenv(backup_settings.VARIABLE)
    with pytest.raises(StackError, match="no longer names that file"):
        project.up()
    monkeypatch.setenv(backup_settings.VARIABLE, backup_settings.DEFAULT)
    project.up()


async def test_a_restore_rejects_commands_and_notices_docker_compose(scene: Scene, project: ComposeStack) -> None:
    await scene.typed("quicksand backup")
    orders, moment = await scene.orders(), await scene.sql("SELECT clock_timestamp() FROM pg_sleep(2)")

    with restoring(project, moment) as job:
        job.reach("recovering")
        job.process.send_signal(signal.SIGSTOP)  # stands for the long recovery of a large database
        assert "is busy with a restore" in (await scene.typed("quicksand up", 1)).said
        assert "is busy with a restore" in (await scene.typed("quicksand start order", 2)).said
        button = inside(project, "room", "python", "-m", "quicksand.drill.controlled", "--repair")
        assert "is busy with a restore" in button.stderr
        for command in ("start", "stop"):
            assert compose(project, command, "order").returncode == 0
        job.process.send_signal(signal.SIGCONT)
        status, line = job.end()

    assert (status, line.partition(";")[0]) == (1, "something has started order during the restore")
    assert await scene.orders() == orders


def test_the_lock_needs_no_container_of_the_stack_and_ends_with_a_killed_holder(project: ComposeStack) -> None:
    stopped = ComposeStack(f"{project.name}-stopped")
    holding = f"with lock.held(ComposeStack({stopped.name!r}), 'a major upgrade'): print(flush=True); input()"
    program = f"from quicksand.runtimes.compose import ComposeStack\nfrom quicksand.stack import lock\n{holding}"
    with subprocess.Popen([sys.executable, "-c", program], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
        try:
            assert holder.stdout.readline()
            stopped.down()
            for operation in ("", "a restore"):
                with pytest.raises(lock.BusyError, match="a major upgrade"), lock.held(stopped, operation):
                    pass
        finally:
            holder.kill()
    with lock.held(stopped), lock.held(stopped):
        pass
    with lock.held(stopped, "a major upgrade"):
        pass


async def test_a_copy_of_an_earlier_moment_comes_up_beside(scene: Scene) -> None:
    await restored_beside(scene)


@pytest.mark.server_version
async def test_deleted_orders_are_restored_and_those_since_are_paid_back(scene: Scene) -> None:
    await deleted_and_restored(scene)
