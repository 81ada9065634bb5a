"""TLS to every kind of server: it works, and each way in which it fails has its sentence."""

import asyncio
import shutil
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from aiosmtpd.smtp import SMTP, AuthResult, LoginPassword
from pydantic import SecretStr

from chassis.cache import Redis, RedisSettings
from chassis.check import collector
from chassis.check import redis as redis_check
from chassis.data import DatabaseSettings
from chassis.data.cluster import Cluster
from chassis.data.connect import Connector, NoNodeError
from chassis.data.settings import MigrationSettings
from chassis.effects import RetryableError, Unanswered
from chassis.messaging import BrokerSettings, broker
from chassis.runtime import SettingsError, TlsSettings
from chassis.telemetry import tracing
from notification.settings import Settings
from outside.certificates import Authority, Issued
from outside.collector import Collector
from outside.managed import Postgres, for_postgres, open_directory, own_postgres, serving
from outside.waiting import eventually
from quicksand.base.ports import HOST
from quicksand.runtimes.native.program import installed
from quicksand_email.mail import Mailer
from quicksand_email.message import Mail
from quicksand_email.settings import SmtpSettings
from simulator.testing import free_port

MAIL = Mail("somebody@customers.example", b"Subject: hello\r\n\r\nhello\r\n")
SECRET = SecretStr("right")
PATIENCE_SECONDS = 10.0
HBA = "hostssl all guest samenet trust\nhostssl all known samenet trust clientcert=verify-ca"
FLAWS = {
    "expired": "has a certificate that has expired",
    "early": "has a certificate that is not valid yet",
    "other name": "has a certificate for another name",
    "unknown issuer": "has a certificate of an unknown issuer",
    "plain": "does not speak TLS",
    "client certificate": "wants a client certificate",
}


@dataclass(frozen=True)
class Case:
    """How a server is set up, and what a client is told. Without `issued` the server is plain."""

    issued: Issued | None
    clients_of: Authority | None
    files: dict[str, Any]

    @property
    def context(self) -> ssl.SSLContext | None:
        return self.issued.serving(self.clients_of) if self.issued else None


Attempt = Callable[[Case], Awaitable[str]]  # returns the error's message, or an empty string


@pytest.fixture(scope="module")
def place() -> Iterator[Path]:
    with open_directory() as place:
        yield place


@pytest.fixture(scope="module")
def authority(place: Path) -> Authority:
    return Authority(place)


@pytest.fixture(scope="module")
def server(place: Path, authority: Authority) -> Iterator[Postgres]:
    with own_postgres(place, HBA, {}) as server:
        server.sql("CREATE ROLE guest LOGIN; CREATE ROLE known LOGIN")
        server.sql(f"ALTER SYSTEM SET ssl_ca_file = '{authority.file}'")
        yield server


def flawed(flaw: str, authority: Authority, place: Path) -> Case:
    issued = {
        "expired": authority.issue(days=(-2, -1)),
        "early": authority.issue(days=(1, 2)),
        "other name": authority.issue("127.0.0.2"),
        "unknown issuer": Authority(place).issue(),
        "plain": None,
        "client certificate": authority.issue(),
    }
    wanted = authority if flaw == "client certificate" else None
    return Case(issued[flaw], wanted, {"tls": True, "ca_file": str(authority.file)})


def sound(authority: Authority) -> Case:
    client = authority.issue()
    files = {"ca_file": str(authority.file), "certificate_file": str(client.certificate), "key_file": str(client.key)}
    return Case(authority.issue(), authority, {"tls": True, **files})


@asynccontextmanager
async def listening(factory: Callable[[], asyncio.Protocol]) -> AsyncIterator[int]:
    async with await asyncio.get_running_loop().create_server(factory, HOST, 0) as listener:
        yield listener.sockets[0].getsockname()[1]


async def to_postgres(server: Postgres, case: Case) -> str:
    async def loaded() -> str:
        return await asyncio.to_thread(server.sql, "SELECT pg_conf_load_time()")

    for name, value in (for_postgres(case.issued) if case.issued else {"ssl": "off"}).items():
        server.sql(f"ALTER SYSTEM SET {name} = '{value}'")
    before = await loaded()
    server.sql("SELECT pg_reload_conf()")
    await eventually(loaded, before.__ne__)
    user = "known" if case.clients_of else "guest"
    settings = DatabaseSettings(
        hosts=f"{HOST}:{server.port}", name="postgres", user=user, password=SECRET, **case.files
    )
    connector = Connector(settings, "primary", Cluster())
    connector.connect_seconds = PATIENCE_SECONDS
    try:
        connection = await connector.connect()
    except NoNodeError as error:
        return str(error)
    assert await connection.fetchval("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()")
    await connection.close()
    return ""


@asynccontextmanager
async def redis_of(case: Case) -> AsyncIterator[RedisSettings]:
    port = free_port()
    options: list[str | Path] = ["--port", str(port)]
    if case.issued:
        options = ["--port", "0", "--tls-port", str(port), "--tls-ca-cert-file", case.files["ca_file"]]
        options += ["--tls-cert-file", case.issued.certificate, "--tls-key-file", case.issued.key]
        options += ["--tls-auth-clients", "yes" if case.clients_of else "no"]
    with serving(port, installed("redis-server"), "--bind", HOST, "--save", "", "--requirepass", "right", *options):
        login: dict[str, Any] = {"user": "default", "password": SECRET, "timeout_seconds": 2}
        yield RedisSettings(host=HOST, port=port, **login, **case.files)


async def to_redis(case: Case) -> str:
    async with redis_of(case) as settings:
        [finding] = await redis_check.check("order", settings)
    return "" if finding.ok else finding.sentence


class Postbox:
    """A mail server that takes mails only over TLS, and from the user `shop`."""

    def __init__(self, context: ssl.SSLContext | None) -> None:
        self._context = context
        self.mails: list[bytes] = []

    def protocol(self) -> SMTP:
        secure = self._context is not None
        rules: dict[str, Any] = {"require_starttls": secure, "auth_required": secure, "authenticator": self._log_in}
        return SMTP(self, hostname="postbox", tls_context=self._context, **rules)

    def _log_in(self, *arguments: Any) -> AuthResult:
        return AuthResult(success=arguments[-1] == LoginPassword(b"shop", b"right"), handled=False)

    async def handle_DATA(self, _: object, __: object, envelope: Any) -> str:  # noqa: N802  the library's name
        self.mails.append(envelope.content)
        return "250 taken"


async def to_mail_server(case: Case, password: SecretStr = SECRET) -> str:
    postbox = Postbox(case.context)
    async with listening(postbox.protocol) as port:
        settings = SmtpSettings(host=HOST, port=port, user="shop", password=password, **case.files)
        async with Mailer(HOST, port, PATIENCE_SECONDS, security=settings) as mailer:
            try:
                assert not isinstance(await mailer.send(MAIL), str | Unanswered)
            except RetryableError as error:
                assert postbox.mails == []
                return str(error)
    assert postbox.mails == [MAIL.message]
    return ""


def tell_opentelemetry(case: Case, monkeypatch: pytest.MonkeyPatch) -> None:
    for field, name in collector.FILES.items():
        if field in case.files:
            monkeypatch.setenv(f"OTEL_EXPORTER_OTLP_{name}", case.files[field])
    for name in collector.OVERRIDING:
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("no_proxy", "*")


@pytest.fixture(params=["database", "redis", "smtp", "collector"])
def attempt(request: pytest.FixtureRequest, server: Postgres, monkeypatch: pytest.MonkeyPatch) -> Attempt:
    async def to_collector(case: Case) -> str:
        tell_opentelemetry(case, monkeypatch)
        with Collector(tls=case.context) as there:
            [finding] = await collector.check("traces", f"https://{HOST}:{there.port}")
        return "" if finding.ok else finding.sentence

    monkeypatch.setattr(redis_check, "MAX_WAIT_SECONDS", 2.0)
    attempts: dict[str, Attempt] = {"redis": to_redis, "smtp": to_mail_server, "collector": to_collector}
    return attempts.get(request.param, lambda case: to_postgres(server, case))


@pytest.mark.filterwarnings("ignore:Session.login_data is deprecated")  # the mail server's library uses it itself
async def test_a_sound_server_is_used_with_a_client_certificate(attempt: Attempt, authority: Authority) -> None:
    assert await attempt(sound(authority)) == ""


@pytest.mark.parametrize("flaw", FLAWS)
async def test_each_flaw_has_its_sentence(attempt: Attempt, flaw: str, authority: Authority, place: Path) -> None:
    said = await attempt(flawed(flaw, authority, place))
    assert FLAWS[flaw] in said
    assert f"{HOST}:" in said


@pytest.mark.parametrize("flaw", ["expired", "other name", "unknown issuer"])
async def test_a_broker_that_is_not_trusted_is_named_and_hears_no_password(
    flaw: str, authority: Authority, place: Path
) -> None:
    """The handshake fails before any AMQP, so this needs no RabbitMQ; tests/runtimes/managed has one."""
    case, heard = flawed(flaw, authority, place), []

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        heard.append(await reader.read(1))
        writer.close()

    async with await asyncio.start_server(serve, HOST, 0, ssl=case.context) as listener:
        port = listener.sockets[0].getsockname()[1]
        settings = BrokerSettings(host=HOST, port=port, user="order", password=SECRET, **case.files)
        with pytest.raises(broker.NoBrokerError, match=f"^broker {HOST}:{port} {FLAWS[flaw]}"):
            await broker.connect(settings, "orders", "publish")
    assert heard == []


async def test_a_wrong_password_of_the_mail_server_is_no_final_refusal_of_the_mail(authority: Authority) -> None:
    assert "refuses user shop (535): correct QS_SMTP_USER" in await to_mail_server(sound(authority), SecretStr("wrong"))


async def test_spans_are_exported_over_https(authority: Authority, monkeypatch: pytest.MonkeyPatch) -> None:
    case = sound(authority)
    tell_opentelemetry(case, monkeypatch)
    with Collector(tls=case.context) as there:
        tracing.start("order", f"https://{HOST}:{there.port}")
        try:
            tracer = tracing.tracer()
            assert tracer is not None
            with tracer.start_as_current_span("secret") as span:
                trace = f"{span.get_span_context().trace_id:032x}"
            spans = await eventually(lambda: there.trace(trace), bool)
        finally:
            await tracing.stop()
    assert [span.name for span in spans] == ["secret"]


async def test_a_variable_that_hides_the_collectors_authority_is_named(
    authority: Authority, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = sound(authority)
    tell_opentelemetry(case, monkeypatch)
    monkeypatch.setenv("REQUESTS_CA_BUNDLE", str(authority.file))
    with Collector(tls=case.context) as there:
        [finding] = await collector.check("traces", f"https://{HOST}:{there.port}")
    assert (finding.ok, "REQUESTS_CA_BUNDLE hides" in finding.sentence) == (False, True)


async def test_a_renewed_certificate_is_used_without_a_restart(authority: Authority, tmp_path: Path) -> None:
    certificate, key = tmp_path / "client.crt", tmp_path / "client.key"
    old, new = authority.issue(days=(-2, -1)), authority.issue()
    shutil.copy(old.certificate, certificate)
    shutil.copy(old.key, key)
    files = {"tls": True, "ca_file": str(authority.file), "certificate_file": str(certificate), "key_file": str(key)}
    async with redis_of(Case(authority.issue(), authority, files)) as settings:
        redis, first = Redis(settings), settings.tls_context()
        with pytest.raises(OSError, match="client certificate"):
            await redis.call(lambda client: client.ping())

        shutil.copy(new.certificate, tmp_path / "new")
        (tmp_path / "new").replace(certificate)
        assert settings.tls_context() is first, "the key does not fit yet"
        shutil.copy(new.key, tmp_path / "new")
        (tmp_path / "new").replace(key)

        assert await redis.call(lambda client: client.ping())
        assert settings.tls_context() is settings.tls_context()
        with suppress(OSError):
            await redis.close()


@pytest.mark.parametrize("deleted", [False, True])
def test_a_ca_that_is_taken_away_is_not_trusted(authority: Authority, tmp_path: Path, *, deleted: bool) -> None:
    file = shutil.copy(authority.file, tmp_path / "ca.crt")
    settings = TlsSettings(tls=True, ca_file=str(file))
    file.unlink() if deleted else file.write_text("")

    with pytest.raises(ConnectionError, match=f"has no certificate in '{file}'"):
        settings.tls_context()

    shutil.copy(authority.file, file)
    assert settings.tls_context().get_ca_certs()


def test_without_tls_there_is_no_context() -> None:
    assert TlsSettings().tls_context() is None


@pytest.fixture
def variables(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Callable[..., None]:
    """Sets all that the notification service needs, and these."""

    def set_them(**changes: str) -> None:
        ports = {f"{name}_PORT": "1" for name in ("HTTP", "INTERNAL", "SMTP")}
        hosts = {f"{name}_HOST": HOST for name in ("BROKER", "REDIS", "SMTP")}
        passwords = {f"{name}_PASSWORD": "right" for name in ("DATABASE", "BROKER", "REDIS")}
        usual = {**ports, **hosts, **passwords, "DATABASE_HOSTS": f"{HOST}:1", "SECRETS_DIR": str(tmp_path)}
        for name, value in (usual | changes).items():
            monkeypatch.setenv(f"QS_{name}", value)

    return set_them


@pytest.mark.parametrize(
    ("changes", "sentence"),
    [
        ({"BROKER_CA_FILE": __file__}, "QS_BROKER_CA_FILE is set while TLS is off: set QS_BROKER_TLS=true"),
        ({"REDIS_TLS": "true", "REDIS_CA_FILE": "/no/ca.pem"}, "QS_REDIS_CA_FILE names '/no/ca.pem', which this"),
        ({"REDIS_TLS": "true", "REDIS_CA_FILE": __file__}, "QS_REDIS has no certificate in"),
        ({"SMTP_TLS": "true", "SMTP_CERTIFICATE_FILE": __file__}, "QS_SMTP has no certificate in .* with its key"),
        ({"DATABASE_TLS": "true", "DATABASE_KEY_FILE": __file__}, "set QS_DATABASE_CERTIFICATE_FILE, too"),
        ({"SMTP_USER": "shop", "SMTP_PASSWORD": "right"}, "QS_SMTP has a user while TLS is off"),
        ({"SMTP_TLS": "true", "SMTP_USER": "shop"}, "only one of user and password"),
        ({"SMTP_TLS_MODE": "implicit"}, "QS_SMTP_TLS_MODE is set while TLS is off: set QS_SMTP_TLS=true"),
        ({"MAIL_FROM": ""}, "QS_MAIL_FROM is '': write one address"),
        ({"MAIL_REPLY_TO": "Help"}, "QS_MAIL_REPLY_TO is 'Help': write one address"),
        ({"BROKER_VHOSTS": "orders"}, "QS_BROKER_VHOSTS has 'orders': write ours=theirs"),
        ({"BROKER_VHOSTS": "orders=a,payments=a"}, "gives two vhosts one name"),
    ],
)
def test_wrong_settings_stop_the_start(variables: Callable[..., None], changes: dict[str, str], sentence: str) -> None:
    variables(**changes)
    with pytest.raises(SettingsError, match=sentence):
        Settings.load()


@pytest.mark.parametrize(
    ("port", "mode", "implicit"),
    [("465", "auto", True), ("587", "auto", False), ("2465", "implicit", True), ("465", "starttls", False)],
)
def test_tls_is_implicit_on_port_465_unless_configured_otherwise(variables, port, mode, implicit):
    variables(SMTP_TLS="true", SMTP_PORT=port, SMTP_TLS_MODE=mode)
    assert Settings.load().smtp.implicit_tls is implicit


def test_the_mail_servers_address_is_required(variables: Callable[..., None], monkeypatch: pytest.MonkeyPatch) -> None:
    variables(SMTP_PORT="587")
    assert (Settings.load().smtp.host, Settings.load().smtp.port) == (HOST, 587)
    monkeypatch.delenv("QS_SMTP_HOST")
    monkeypatch.delenv("QS_SMTP_PORT")
    with pytest.raises(SettingsError, match="QS_SMTP_HOST is not set; QS_SMTP_PORT is not set"):
        Settings.load()


def test_a_migration_job_names_a_wrong_file(variables: Callable[..., None]) -> None:
    variables(OWNER_PASSWORD="right", DATABASE_TLS="true", DATABASE_CA_FILE="/no/ca.pem")
    with pytest.raises(SettingsError, match="QS_DATABASE_CA_FILE names"):
        MigrationSettings.load().database("order", "orders")
