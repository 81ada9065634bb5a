"""A Compose stack goes from PostgreSQL 17 to 18, and back. The tests run in this order."""

import os
import subprocess

import pytest

from docker_compose.live.conftest import have_images
from major_versions.upgraded import ORDERS, PENDING, Operator, commands
from quicksand.base.checkout import CHECKOUT
from quicksand.clients.history import TOKEN
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.native import free_base
from quicksand.stack import remembered

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

NAME = "ageing-compose"
UPGRADE, VERIFY = commands("Compose")
# What makes the offline image one of PostgreSQL 18, with the official image's new volume and data directory.
EIGHTEEN = {
    "postgresql-17": "postgresql-18",
    "postgresql/17": "postgresql/18",
    " -A /usr/share/locale/locale.alias": "",
    "PGDATA=/var/lib/postgresql/data": "PGDATA=/var/lib/postgresql/18/docker",
    "/var/lib/postgresql/data": "/var/lib/postgresql",
}
# 17.12 marks each new column with an option that 18.6, the earlier release, rejects. Columns of 17.11 have none.
AS_OF_17_11 = """
    UPDATE pg_attribute SET attoptions = NULL
    WHERE attrelid >= 16384 AND cardinality(attoptions) = 1 AND attoptions[1] ^@ 'pg_attver='
"""


def image_of_18() -> str:
    if os.environ["IMAGE_SET"] == "official":
        return "postgres:18-trixie"
    offline, image = CHECKOUT / "infra" / "offline", "quicksand-today/postgres:18"
    subprocess.run([offline / "build", "today"], check=True)
    text = (offline / "Dockerfile").read_text()
    for old, new in EIGHTEEN.items():
        assert old in text
        text = text.replace(old, new)
    options = ("--network=host", "--target=postgres", "--build-arg=IMAGE_DEBIAN=quicksand-today/debian:forky")
    variables = {**os.environ, "DOCKER_BUILDKIT": "1"}
    command = ("build", *options, f"--tag={image}", "--file=-", str(offline))
    docker.run(*command, stdin=text, environment=variables, timeout_seconds=1800)
    return image


@pytest.fixture(scope="module")
def operator():
    have_images()
    stack = ComposeStack(NAME)
    shell = {"RUNTIME": "compose", "BASE_PORT": str(free_base()), "COMPOSE_PROJECT_NAME": NAME}
    operator, new = Operator(stack, shell), image_of_18()
    stack.down(volumes=True)
    try:
        operator.types("quicksand up")
        assert operator.version() == "17"
        operator.types("quicksand failover && quicksand backup")
        operator.ask("PUT", "/products/ticket", "admin", {"name": "Ticket", "price_cents": 4500, "stocked": 100})
        for number in range(20):
            if number == 15:
                stack.stop("payment")
            body = {"items": [{"sku": "ticket", "quantity": 1}], "payment_token": "tok_ok", "email": "a@mail.example"}
            request = {"customer": f"customer-{number}", "key": f"key-of-{number}", "body": body}
            order, token = operator.places(request)
            operator.requests.append(request | {"id": order["id"], "token": token})
        assert int(stack.sql(PENDING, "orders")) >= 5
        operator.orders = stack.sql(ORDERS, "orders")
        operator.moment = stack.sql("SELECT clock_timestamp() FROM pg_sleep(1)")
        if " 18.6 " in docker.run("run", "--rm", "--network=none", new, "postgres", "--version", timeout_seconds=600):
            for database in stack.sql("SELECT datname FROM pg_database WHERE datallowconn").split():
                stack.sql(AS_OF_17_11, database)
        shell |= {"IMAGE_POSTGRES": new}
        yield operator
    finally:
        for node in stack.containers.keys() & stack.postgres:
            stack.show_log(node, lines=60, follow=False)
        stack.down(volumes="KEEP_STACK" not in os.environ)
        remembered.deleted(NAME, named=True)


def test_up_refuses_the_new_image_and_points_to_the_upgrade(operator):
    assert UPGRADE in operator.types("quicksand up", status=1)
    assert "set IMAGE_POSTGRES_OLD" in operator.types(UPGRADE, status=1)
    assert "back to the image of PostgreSQL 17" in operator.types(*commands("Undoing"), status=1)
    assert operator.stack.sql(ORDERS, "orders") == operator.orders


def test_the_upgrade_survives_a_kill(operator):
    operator.variables["IMAGE_POSTGRES_OLD"] = operator.stack.image_set.variables["IMAGE_POSTGRES"]

    def is_upgrading():
        rows = docker.rows("ps", "--no-trunc", "--filter", f"label=com.docker.compose.project={NAME}")
        running = (row["ID"] for row in rows if "upgrade-run" in row["Command"])
        return any("pg_upgrade" in docker.run("top", container) for container in running)

    operator.is_killed(UPGRADE, when=is_upgrading)

    assert "upgrading a copy" in operator.types(UPGRADE)
    assert operator.version() == "18"
    operator.types(VERIFY)
    assert operator.stack.sql(PENDING, "orders") == "0"


def test_old_idempotency_keys_replay_and_old_tokens_are_served(operator):
    operator.replays_old_keys()
    last = operator.requests[-1]
    order, _ = operator.ask("GET", f"/orders/{last['id']}", last["customer"], **{TOKEN: last["token"]})
    assert order["status"] != "pending"


def test_a_failover(operator):
    operator.fails_over()


def test_a_restore(operator):
    operator.restores()


def test_the_upgrade_can_still_be_undone(operator):
    assert "set IMAGE_POSTGRES in .env back" in operator.types(*commands("Undoing"), status=1)
    operator.variables["IMAGE_POSTGRES"] = operator.variables.pop("IMAGE_POSTGRES_OLD")
    operator.undoes("17")


def test_the_old_data_is_deleted(operator):
    def directories():
        return [operator.stack.find(node).execute("ls", "data").split() for node in operator.stack.postgres]

    assert all("replaced" in each for each in directories())
    operator.types(commands("Deleting")[1])
    assert not any("replaced" in each for each in directories())
