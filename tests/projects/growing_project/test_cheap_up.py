"""`up` skips the jobs that an edit does not need, and none that the servers need."""

import os
import shutil
import signal
import subprocess

import asyncpg
import pytest

from growing_project.hotel import Project
from outside.project import made
from quicksand.base.ports import free_base

pytestmark = pytest.mark.timeout(3600)

MIGRATION = """
from alembic import op
revision, down_revision, compatible_from = "0002", "0001", "0001"
def upgrade():
    op.execute("CREATE TABLE floors ()")
"""
# What restoring a dump from before that migration leaves.
EARLIER = """
    DROP TABLE floors; DELETE FROM applied_migrations WHERE revision = '0002';
    UPDATE alembic_version SET version_num = '0001'
"""


@pytest.fixture(scope="module", params=["native", "compose"])
def project(request, tmp_path_factory):
    root = made(tmp_path_factory.mktemp("cheap") / f"{os.environ.get('TEST_STACK', 'tests')}-{request.param}")
    project = Project(root, request.param)
    try:
        project.run("up", "--base-port", str(free_base()))
        yield project
    finally:
        project.run("down", "--volumes")


def replaced(said):
    return [line.split()[0] for line in said.splitlines() if "is replaced" in line and "waiting" not in line]


def test_an_edit_replaces_its_service_and_runs_no_migration_job(project):
    for service in ("slot", "booking", "slot"):
        project.edit_handler(service)
        said = project.run("up")
        assert replaced(said) == [service]
        assert "migrate-" not in said
        assert project.stack.runtime != "native" or "postgres-roles" not in said


def test_a_migration_is_applied_after_an_interrupted_up_and_after_a_restore(project):
    (project.services / "slot" / "slot" / "migrations" / "0002_floors.py").write_text(MIGRATION)
    environment = os.environ | project.variables
    options = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True, "start_new_session": True}
    with subprocess.Popen([".venv/bin/quicksand", "up"], cwd=project.root, env=environment, **options) as up:
        assert any("redis-users" in line or "Checking" in line for line in up.stdout)
        os.killpg(up.pid, signal.SIGKILL)
    assert replaced(project.run("up")) == ["slot"]
    assert project.count("slots", "floors") == 0

    project.stack.sql(EARLIER, "slots")
    project.edit_handler()
    assert replaced(project.run("up")) == ["booking"]
    assert project.count("slots", "floors") == 0


def test_a_lost_queue_is_declared_again(project):
    project.stack.control("rabbitmq", "delete_queue", "--vhost", "bookings", "slot.dead")
    project.edit_handler()
    assert replaced(project.run("up")) == ["booking"]
    assert "slot.dead" in project.stack.control("rabbitmq", "list_queues", "--vhost", "bookings", "name")


def test_a_setting_is_applied_with_an_edit(project):
    project.add(
        "slot/service.toml",
        "[environment]  # besides the variables that every service gets",
        'QS_LOG_LEVEL = "warning"',
    )
    project.run("generate")
    project.edit_handler()
    assert sorted(replaced(project.run("up"))) == ["booking", "slot"]


@pytest.mark.parametrize("project", ["native"], indirect=True, scope="module")
async def test_a_password_is_set_and_an_empty_broker_is_filled_with_an_edit(project):
    project.run("stop", "rabbitmq")
    shutil.rmtree(project.stack.layout.data("rabbitmq") / "mnesia")
    project.run("start", "rabbitmq")
    (project.stack.layout.secrets / "postgres" / "slot_owner").write_text("another-password")
    project.edit_handler()
    assert "the broker has lost its data" in project.run("up")
    assert ("slot.p00", "p00.booking.requested.v1") in project.bindings()
    port = project.stack.ports[project.stack.nodes[0]]
    await (await asyncpg.connect(f"postgres://slot_owner:another-password@127.0.0.1:{port}/slots")).close()


@pytest.mark.parametrize("project", ["native"], indirect=True, scope="module")
async def test_a_password_is_set_with_an_edit_that_needs_no_job(project):
    (project.stack.layout.secrets / "postgres" / "slot_owner").write_text("a-third-password")
    project.edit_handler()
    assert replaced(project.run("up")) == ["booking"]
    port = project.stack.ports[project.stack.nodes[0]]
    await (await asyncpg.connect(f"postgres://slot_owner:a-third-password@127.0.0.1:{port}/slots")).close()
