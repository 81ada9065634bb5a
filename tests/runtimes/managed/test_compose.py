"""The setup with Compose of docs/how-to/external-servers.md, as printed, in production. The tests are steps.

RabbitMQ speaks TLS itself here, and wants a client certificate.
"""

import asyncio
import secrets
import shutil
from dataclasses import dataclass

import pytest

from outside.certificates import Authority
from outside.provider import Provider
from outside.shop import Shop
from outside.waiting import eventually
from production.host import NAME, Host, new_host, printed
from quicksand.base.ports import HOST
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.docker import containers

SERVERS = f"docker compose --env-file .env -p {NAME}-servers -f tests/runtimes/managed/servers.compose.yml"
# What the guide's example leaves to its section on TLS.
MORE_SETTINGS = """\
QS_BROKER_CA_FILE=/certificates/ca.pem
QS_BROKER_CERTIFICATE_FILE=/certificates/client.pem
QS_REDIS_CA_FILE=/certificates/ca.pem
QS_REDIS_TIMEOUT_SECONDS=1
"""
RISKS = ("provider-simulator", "mail-simulator", "unlimited-reservations", "no-receiver", "no-heartbeat")
SETUP, CHECK, REST = printed("external-servers.md#setup-with-compose", "sh").partition("quicksand check")
UP, VERIFY, DOCTOR = REST.splitlines()[1:]


@dataclass(frozen=True)
class External:
    """`administrator` is a shell command that exports the variables which the repair script needs."""

    host: Host
    administrator: str

    def sql(self, statement, database):
        return self.host.shell(f'docker exec {NAME}-servers-db-1 psql -d {database} -Atc "{statement}"').strip()


@pytest.fixture(scope="module")
def external(tmp_path_factory):
    place, password = tmp_path_factory.mktemp("external"), secrets.token_hex()
    authority = Authority(place)
    with new_host(place) as host:
        db, mq, cache = map(host.spare_port, range(3))
        host.save(place / "tls/ca.pem", authority.file.read_text())
        for name in ("db", "mq", "cache"):
            host.save(place / f"tls/{name}.pem", authority.issue(host_name=name).both.read_text())
        servers = f"TLS={place}/tls PASSWORD={password} DB_PORT={db} MQ_PORT={mq} CACHE_PORT={cache} {SERVERS}"
        administrator = (
            f"export SECRETS={host.secrets} POSTGRES_ADMIN=postgresql://admin:{password}@{HOST}:{db}/postgres"
            f" BROKER_API=https://{HOST}:{mq} BROKER_ADMIN=admin:{password} CURL_CA_BUNDLE={authority.file}"
            f" REDIS_ADMIN='--tls --cacert {authority.file} -p {cache}' REDISCLI_AUTH={password}"
        )
        shutil.copy(authority.file, host.checkout / "ca.pem")
        host.shell("quicksand secrets ~/quicksand-secrets --production")
        host.append(".env", "PROVIDER_WEBHOOK_SECRET_FILE=~/quicksand-secrets/provider/webhook_secret")
        host.accept(*RISKS)
        host.shell(SETUP)
        shutil.copy(authority.issue().both, host.home / "shop/certificates/client.pem")
        host.append(host.home / "shop/servers.env", MORE_SETTINGS)
        host.shell("docker compose run --rm --no-deps order true")  # creates the networks
        try:
            host.shell(f"{servers} up --wait")
            yield External(host, administrator)
        finally:
            print(host.shell(f"{servers} logs --tail 30; {servers} down --volumes"))


def test_what_check_prints_makes_all_that_is_missing(external):
    host = external.host
    host.shell(f"{CHECK} > repair.sh", status=1)
    print((host.checkout / "repair.sh").read_text())
    host.shell(f"{external.administrator}; sh -e < repair.sh")

    said = host.shell(CHECK)

    print(said)
    assert "mq:5671" in said
    [plain] = [line for line in said.splitlines() if "without TLS" in line]
    assert "mail server mail:1025" in plain  # the bundled simulator


async def test_an_order_is_confirmed_by_a_webhook_and_emailed(external, session, customer):
    host = external.host
    host.shell(UP)
    shop = Shop(session, host.url("EDGE"), Tokens(host.secrets / "tokens/signing_key.json"))
    order_id = (await shop.insist(customer, {await shop.stock_up(): 1}, token="tok_3ds")).json()["id"]
    order = await eventually(lambda: shop.order(customer, order_id), lambda order: order["action"])

    assert await Provider(session, host.url("PROVIDER")).confirm(order["action"]["url"]) == 200

    assert (await shop.ended(customer, order_id))["status"] == "confirmed"
    await eventually(lambda: shop.notifications(customer, order_id), lambda found: "order_confirmed" in found)
    assert external.sql("SELECT id FROM orders", "shop_orders") == order_id
    webhooks = ("SELECT subject FROM inbox WHERE source LIKE 'webhook:_%'", "payments")
    await eventually(lambda: asyncio.to_thread(external.sql, *webhooks), order_id.__eq__)


def test_verify_reads_the_servers_from_the_container(external):
    print(said := external.host.shell(VERIFY))
    assert "1 confirmed" in said
    assert "every invariant holds" in said


def test_doctor_finds_nothing_broken(external):
    print(said := external.host.shell(DOCTOR))
    assert "nothing was found to be broken" in said


def test_the_container_runs_commands_with_a_services_settings(external):
    order_id = external.sql("SELECT id FROM orders", "shop_orders")
    assert "order.confirmed.v1" in external.host.shell(f"docker compose run --rm tools story {order_id}")
    external.host.shell("quicksand parked list payment")


def test_up_starts_no_bundled_server_although_the_stack_once_had_them(external):
    labels = f"--label com.docker.compose.project={NAME} --label com.docker.compose.volume=postgres-1-data"
    external.host.shell(f"docker volume create {labels} {NAME}_postgres-1-data")

    print(external.host.shell("quicksand up"))

    assert not {"postgres-1", "postgres-2", "etcd", "rabbitmq", "redis"} & containers.of(NAME).keys()
