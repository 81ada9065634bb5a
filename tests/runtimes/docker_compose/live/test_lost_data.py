"""Lost volumes of etcd and the Postgres nodes. tests/upgrades/major_versions has every combination, natively."""

import pytest

from docker_compose.live.conftest import compose
from docker_compose.live.test_runbooks import shell
from oncall import typed
from quicksand.base.waiting import until
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack
from quicksand.stack import READY_SECONDS, StackError

pytestmark = [pytest.mark.long, pytest.mark.phase("data_loss")]

IDENTIFIER = "SELECT system_identifier FROM pg_control_system()"


def lose_volumes(project: ComposeStack, *servers: str) -> None:
    assert compose(project, "rm", "--stop", "--force", *servers).returncode == 0
    docker.run("volume", "rm", *(f"{project.name}_{server}-data" for server in servers))


def test_an_empty_node_that_starts_first_waits_for_the_old_data(project: ComposeStack) -> None:
    (primary, standby), identifier = project.nodes, project.sql(IDENTIFIER)
    lose_volumes(project, standby)
    project.stop(primary)
    lose_volumes(project, "etcd")

    assert compose(project, "up", "--detach", standby).returncode == 0
    assert until(lambda: f"waits for {primary}" in project.node_waiting(standby), READY_SECONDS, poll_seconds=1)
    project.stop(standby)
    assert docker.run("inspect", "--format={{.State.ExitCode}}", project.find(standby).id).strip() == "0"  # not killed
    project.up()

    assert (project.primary, project.sql(IDENTIFIER)) == (primary, identifier)


async def test_up_and_doctor_name_a_lost_primary_without_a_synchronous_standby(project: ComposeStack) -> None:
    (primary, standby), identifier = project.nodes, project.sql(IDENTIFIER)
    project.stop(standby)
    project.sql("CREATE TABLE missed ()")  # returns when Patroni has given up the standby
    lose_volumes(project, primary)

    with pytest.raises(StackError, match=f"{standby} may lack its last commits") as refusal:
        project.up()
    doctor = await typed.run(project, "quicksand doctor", environment=shell(project))
    assert str(refusal.value).replace(primary, f"{primary}:", 1) in doctor.said

    (reset,) = [command for command in typed.commands("NoPrimary") if "admin etcd" in command]
    done = await typed.run(project, reset, {"OPTIONS": ""}, shell(project))
    assert done.status == 0, done.said
    assert (project.primary, project.sql(IDENTIFIER)) == (standby, identifier)
