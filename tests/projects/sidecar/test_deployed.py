"""The tutorial's sidecar as in production: on a server that admits only TLS, with a private CA, in containers."""

import os
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager

import psutil
import pytest
import yaml

from docker_compose.live.conftest import have_images
from outside.certificates import Authority
from outside.project import made
from quicksand.base.ports import free_base
from quicksand.base.waiting import until
from quicksand.runtimes.docker import images
from quicksand.runtimes.kubernetes import lab
from quicksand.runtimes.kubernetes.lab.layout import HOST_ADDRESS, POD_NETWORK
from quicksand.runtimes.native import postgres
from sidecar.conftest import BLOCK, TUTORIAL, Joined, _install, free_port
from sidecar.server import running

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

HOLDS = "every invariant holds"
BORROW = """
    INSERT INTO loans_loan (book, status) SELECT 'Emma', 'requested' FROM generate_series(1, 20)
    RETURNING library_sidecar.emit_event('loan.requested.v1', id, jsonb_build_object('book', book))
"""
# Counts the handler's updates, so that a reply which is applied twice shows.
COUNTING = """
    ALTER TABLE loans_loan ADD updates integer NOT NULL DEFAULT 0;
    CREATE FUNCTION count_update() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN NEW.updates := OLD.updates + 1; RETURN NEW; END';
    CREATE TRIGGER count_update BEFORE UPDATE ON loans_loan FOR EACH ROW EXECUTE FUNCTION count_update();
"""
SESSIONS = "SELECT DISTINCT usename FROM pg_stat_activity WHERE usename ^@ 'library' AND usename LIKE '%app'"
AS_THE_ROOM = """
import asyncio
from quicksand.control_room.databases import _application_servers as servers
password = open("/run/secrets/postgres/verifier").readline().strip()
asyncio.run(servers(password)["library"].ask("library", "TABLE outbox"))
"""
# The sidecar's roles are not those of its manifest, as in a second environment.
ROLES = {"LIBRARY_QS_DATABASE_OWNER": "library_second_owner", "LIBRARY_QS_DATABASE_USER": "library_second_app"}


@contextmanager
def deployed(directory, runtime, address, variables):
    """The tutorial's project, up to its first `up`. Containers reach the server at `address`, on this host."""
    name, authority = f"{os.environ.get('TEST_STACK', 'tests')}-{runtime}", Authority(directory)
    project = made(directory / name, empty=True)
    with ExitStack() as stack:
        server = stack.enter_context(running(free_port(), f"127.0.0.1,{address}"))
        server.require_tls(authority.issue(host_name="host.docker.internal"), POD_NETWORK)
        variables |= {
            "PATH": f"{project}/.venv/bin:{postgres.binaries()}:{os.environ['PATH']}",
            "PYTHONDONTWRITEBYTECODE": "",
            "RUNTIME": runtime,
            "STACK": name,
            "BASE_PORT": str(free_base()),
            "DATABASE_URL": server.url(),
            "ADMIN_URL": server.url("administrator"),
            "DJANGO_SETTINGS_MODULE": "loans.settings",
        }
        joined = Joined(project, directory / "application", server, variables)
        _install(joined)
        server.sql(COUNTING)
        variables["DATABASE_URL"] += f"?sslmode=require&sslrootcert={authority.file}"
        stack.callback(images.remove_built, name)
        stack.callback(joined.shell, "quicksand down --volumes")
        for file, language, content in BLOCK.findall(TUTORIAL):
            if language == "python" and file.startswith("services/"):
                (project / file).write_text(content)
            elif language == "sh":
                joined.shell(content.partition("quicksand up")[0])
                if "quicksand up" in content:
                    break
        authority.file.unlink()  # the project has its own copy
        yield joined


def borrow(joined):
    joined.server.sql(BORROW)


def all_are_approved_once(joined):
    assert until(lambda: joined.server.sql("SELECT bool_and(status = 'approved') FROM loans_loan") == "t", 240, 1)
    assert HOLDS in joined.shell("quicksand verify")
    assert joined.server.sql("SELECT DISTINCT updates FROM loans_loan") == "1"


def test_under_compose_every_container_has_the_ca_and_the_environments_roles(tmp_path):
    have_images()
    bridge = psutil.net_if_addrs()["docker0"][0].address
    with deployed(tmp_path, "compose", bridge, {**ROLES}) as joined:
        assert "lets library_second_app in with TLS" in joined.shell("quicksand up; quicksand check library")
        borrow(joined)
        all_are_approved_once(joined)

        assert joined.server.sql(SESSIONS, "administrator") == "library_second_app"
        assert HOLDS in joined.shell(f"unset {' '.join(ROLES)}; quicksand verify")
        assert HOLDS in joined.shell("quicksand outbox list library; docker compose -p $STACK run --rm tools verify")
        assert "library_app" not in joined.shell("quicksand doctor || true")
        joined.shell(f"docker compose -p $STACK exec -T room python -c '{AS_THE_ROOM}'")


@pytest.fixture
def cluster():
    have_images()
    was_running = lab.running()
    lab.up()
    yield {"QUICKSAND_CONTEXT": lab.CONTEXT, "QUICKSAND_NAMESPACE": f"{os.environ.get('TEST_STACK', 'tests')}-library"}
    if not was_running:
        lab.down()


def test_in_the_lab_two_instances_apply_each_reply_once_across_a_kill(tmp_path, cluster):
    # Three nodes on few cores: only the sidecar is redundant.
    small = {
        "services": {"approval": {"replicas": 1}},
        "postgres": {"members": 2},
        "rabbitmq": {"members": 1},
        **{part: {"enabled": False} for part in ("grafana", "monitoring")},
        "edge": {"replicas": 1},
        "pod": {"minNodes": 1},
    }
    (tmp_path / "values.yaml").write_text(yaml.dump(small))
    with deployed(tmp_path, "kubernetes", HOST_ADDRESS, cluster | ROLES) as joined:
        assert "with TLS" in joined.shell(f"quicksand up --values {tmp_path}/values.yaml; quicksand check library")
        assert "library-2" in joined.shell("quicksand status")
        for instance in ("library", "library-2"):
            with ThreadPoolExecutor() as pool:
                killing = pool.submit(joined.shell, f"quicksand kill {instance}")
                until(lambda killing=killing: borrow(joined) or killing.done(), 240, 0.5)
                killing.result()
            borrow(joined)
            all_are_approved_once(joined)

        joined.shell("quicksand outbox list library")
        print(joined.server.sql("SELECT count(*) FROM loans_loan"), "loans")
