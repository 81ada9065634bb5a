"""Each test changes the stack's files as a guide says, and applies them with `quicksand up` in a new shell."""

import asyncio
import re
from uuid import UUID, uuid4

import aiohttp
import pytest

from gateways.parties import Localstripe
from login.conftest import app_settings, origins  # noqa: F401  fixtures
from login.identity import API, PROGRAM, IdentityProvider
from login.journeys import log_in, order_from_another_origin
from outside import conda
from outside.mailbox import Mailbox
from outside.provider import Provider
from outside.shop import Shop, fresh
from outside.waiting import eventually
from production.host import NAME, new_host, printed
from production.third_parties import CA, S3_SECRET, STRIPE, ThirdParties
from quicksand.base.ports import HOST
from quicksand.clients.tokens import Tokens
from quicksand_payment.gateways.interface import Action, Charge
from web_pages.chromium import chromium
from web_pages.storefront import Storefront

pytestmark = pytest.mark.long

NODE = "26.10.0"
HOLDS = "every invariant holds"
TEMPLATE = (
    "{0}: order {{{{ order_id }}}} is confirmed\n\n{{{{ money(amount_cents, currency) }}}} for {{{{ order_id }}}}\n"
)
UNARCHIVED = "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'"


@pytest.fixture(scope="module")
def started(tmp_path_factory):
    """The host and its stand-ins. The service has a folder of templates, which needs a build."""
    with new_host(tmp_path_factory.mktemp("guides")) as host:
        others = ThirdParties(host)
        service = host.checkout / "services/notification"
        host.save(service / "notification/branded/order_confirmed.txt", TEMPLATE.format("Built in"))
        host.append(service / "service.toml", 'QS_MAIL_TEMPLATES_DIR = "branded"')
        host.steps("quicksand generate\nquicksand up")
        yield host, others


@pytest.fixture
def host(started):
    """Afterwards the files are as before, so the next `up` undoes a test's changes."""
    host, _ = started
    before = {
        file: file.read_text() for file in (host.checkout / ".env", host.checkout / "docker-compose.override.yml")
    }
    yield host
    for file, text in before.items():
        file.write_text(text)


@pytest.fixture
def others(started):
    return started[1]


@pytest.fixture
async def client():
    """Keeps no connections, because `up` replaces containers."""
    async with aiohttp.ClientSession(connector=aiohttp.TCPConnector(force_close=True)) as client:
        yield client


@pytest.fixture
def shop(host, client):
    return Shop(client, host.url("EDGE"), Tokens(host.checkout / "infra/compose/secrets/tokens/signing_key.json"))


def sql(host, statement, database="orders"):
    return host.shell(f'quicksand admin primary -d {database} -Atc "{statement}"').strip()


async def until_a_webhook_is_recorded(host, order_id):
    """The outcome alone proves nothing, because payment also polls."""
    query = "SELECT subject FROM inbox WHERE source LIKE 'webhook:%'"
    await eventually(lambda: asyncio.to_thread(sql, host, query, "payments"), lambda found: str(order_id) in found)


async def place(shop, customer, sku, token):
    """Instances that have just started may shed a request on a busy host."""
    response = await shop.insist(customer, {sku: 1}, token=token)
    assert response.status == 202, response.text
    return UUID(response.json()["id"])


async def buy(shop, sku, token="tok_ok"):  # noqa: S107  a test card
    """The customer of a confirmed order, and its id."""
    customer = fresh("customer")
    order_id = await place(shop, customer, sku, token)
    assert (await shop.ended(customer, order_id))["status"] == "confirmed"
    return customer, order_id


async def confirmation(host, shop, client, sku):
    """The first words of the subject of a new order's email."""
    customer, order_id = await buy(shop, sku)
    (mail,) = await eventually(lambda: Mailbox(client, host.url("MAIL")).mails(customer), bool)
    assert mail.text.strip() == f"12.50 EUR for {order_id}"
    return mail.subject.removesuffix(f": order {order_id} is confirmed")


async def test_the_providers_webhook_reports_3d_secure(host, shop, client, customer, sku):
    order_id = await place(shop, customer, sku, "tok_3ds")
    order = await eventually(lambda: shop.order(customer, order_id), lambda order: order["action"])

    assert await Provider(client, host.url("PROVIDER")).confirm(order["action"]["url"]) == 200

    assert (await shop.ended(customer, order_id))["status"] == "confirmed"
    await until_a_webhook_is_recorded(host, order_id)


async def test_templates_in_a_folder_of_the_service_are_in_its_image(host, shop, client, sku):
    assert await confirmation(host, shop, client, sku) == "Built in"


async def test_mounted_templates_are_read_at_each_start_and_a_broken_one_stops_no_email(host, shop, client, sku):
    host.save(template := host.home / "mails/order_confirmed.txt", TEMPLATE.format("Mounted"))
    mounted = {"volumes": [f"{template.parent}:/mails:ro"], "environment": {"QS_MAIL_TEMPLATES_DIR": "/mails"}}
    host.override({"services": {"notification": mounted}})
    host.shell("quicksand up")
    assert await confirmation(host, shop, client, sku) == "Mounted"

    host.save(template, TEMPLATE.format("{{ misspelt }}"))
    said = host.shell("quicksand restart notification", status=1)
    assert ("order_confirmed" in said, "misspelt" in said) == (True, True), said
    assert await confirmation(host, shop, client, sku) == "Mounted"

    host.save(template, TEMPLATE.format("Edited"))
    host.shell("quicksand restart notification")
    assert await confirmation(host, shop, client, sku) == "Edited"


async def test_a_web_app_and_the_storefront_log_in_at_an_issuer(host, shop, sku, origins, app_settings, tmp_path):  # noqa: F811  fixtures
    # The provider has one address for all: a browser takes this name for the loopback, and Docker for the container.
    name, port, edge = "login.localhost", host.spare_port(0), host.url("EDGE")
    issuer, node = f"http://{name}:{port}", conda.program("nodejs", NODE).with_name("node")
    redirects = {"web-app": f"{origins[0]}/", "storefront": f"{edge}/shop/"}
    settings = IdentityProvider(issuer, redirects, tmp_path).write_settings()
    provider = {
        "image": "${IMAGE_PYTHON}",
        "command": [str(node), str(PROGRAM), str(settings)],
        "volumes": [f"{path}:{path}:ro" for path in (node.parents[1], PROGRAM.parent, settings)],
        "networks": {"data": {"aliases": [name]}},
        "ports": [f"{HOST}:{port}:{port}"],
        "healthcheck": {"test": ["CMD", "bash", "-c", f": < /dev/tcp/{name}/{port}"], "interval": "2s", "retries": 60},
        "stop_signal": "SIGKILL",
    }
    host.override({"services": {"issuer": provider}})
    host.shell("docker compose up --wait issuer")
    lines = printed("login.md", "").replace("https://outside/realms/main", issuer).replace("https://api.example", API)
    host.append(".env", f'{lines.replace("http://localhost:5173", origins[0])}QS_LOGIN_SCOPE="openid shop"')
    app_settings.update(issuer=issuer, api=edge)

    said = host.steps("quicksand up\nquicksand check")

    assert said["quicksand check"].count(f"the issuer {issuer} publishes keys for RS256") == 3
    await order_from_another_origin(origins, sku, shop, tmp_path)
    async with chromium(tmp_path / "storefront") as page:
        browser = Storefront(page, edge)
        await browser.go("orders")
        await browser.says("Please log in")
        await log_in(browser, "#log-in", fresh("user"))
        assert page.complaints == []


async def test_stripe_charges_reports_3d_secure_by_webhook_and_refunds(host, others, shop, client, customer, sku):
    port, secret = host.spare_port(1), f"whsec_{uuid4().hex}"
    stripe = Localstripe(f"http://{HOST}:{port}", client)
    host.override({"services": {"stripe": {"networks": ["data", "visitors"], "ports": [f"{HOST}:{port}:8080"]}}})
    others.start("stripe")
    for name, value in {"api_key": stripe.api_key(), "ledger_key": stripe.api_key(), "webhook_secret": secret}.items():
        host.save(host.home / "stripe-secrets" / name, f"{value}\n", 0o600)
    host.append(".env", f"QS_STRIPE_API_BASE={STRIPE}\nSTRIPE_LEDGER_URL={STRIPE}")
    host.steps(printed("payments.md#setup-with-compose", "sh"))
    host.append(".env", "COMPOSE_FILE=${COMPOSE_FILE}:docker-compose.override.yml")
    host.shell("quicksand up")
    await stripe.send_webhooks("http://edge:8080/payments/webhooks", secret)

    order_id = await place(shop, customer, sku, await stripe.token("challenged"))
    order = await eventually(lambda: shop.order(customer, order_id), lambda order: order["action"])
    action = Action(**order["action"])
    charge = Charge(status="requires_action", id=action.client_secret.partition("_secret_")[0], action=action)
    assert await stripe.authenticate(charge, passed=True)
    assert (await shop.ended(customer, order_id))["status"] == "confirmed"
    await until_a_webhook_is_recorded(host, order_id)
    await shop.cancelled(customer, order_id)
    await shop.payment_is(customer, order_id, "refunded")
    _, paid = await buy(shop, sku, await stripe.token("pays"))

    assert [await stripe.moves(each) for each in (order_id, paid)] == [(1, 1), (1, 0)]
    assert HOLDS in host.shell("docker compose run --rm tools verify --wait 60")


@pytest.mark.phase("data_loss")
async def test_a_new_host_restores_the_backups_in_s3(host, others, shop, sku):
    options = printed("backups.md#a-repository-in-s3", "ini").replace("...", S3_SECRET)
    bucket = re.search("bucket=(.*)", options)[1]

    async def up():
        others.start("bucket")
        await eventually(lambda: asyncio.to_thread(others.create_bucket, bucket), bool, seconds=120, poll_seconds=2)
        host.shell("quicksand up")

    host.save(file := host.home / "backup.conf", f"{options}repo1-s3-uri-style=path\nrepo1-storage-ca-file={CA}\n")
    host.append(".env", f"BACKUP_CONF={file}")
    await up()
    assert f"repository: s3://{bucket}/quicksand" in host.shell("quicksand backup")
    customer, order_id = await buy(shop, sku)  # only the archived WAL has this one
    lost = sql(host, "SELECT system_identifier FROM pg_control_system(), pg_switch_wal()")
    await eventually(lambda: asyncio.to_thread(sql, host, UNARCHIVED), "0".__eq__)
    orders = sql(host, "SELECT id FROM orders ORDER BY id")
    host.steps("quicksand down --volumes\ndocker compose build payment")  # the bucket runs in that image

    _, *recovery = printed("backups.md#disaster-recovery", "sh").splitlines()
    await up()
    assert sql(host, "SELECT count(*) FROM orders") == "0"
    said = host.steps(re.sub(r"--cluster \d+", f"--cluster {lost} --confirm {NAME}", "\n".join(recovery)))

    assert re.search(f"cluster {lost}, .* not running", said[recovery[0]])
    assert re.search(f"cluster {lost}, .*, running", said[recovery[-1]])
    assert sql(host, "SELECT id FROM orders ORDER BY id") == orders
    await shop.opened()
    assert (await shop.order(customer, order_id))["status"] == "confirmed"
    await buy(shop, sku)
