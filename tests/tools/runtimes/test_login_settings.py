"""The settings for tokens and CORS get from the shell or .env to the services and the edge, on every runtime."""

import pytest
import yaml

from chassis.http.keys import TokenSettings
from quicksand.base import compose_files, login
from quicksand.base.checkout import INFRA
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.swarm import deploy
from quicksand.stack.settings import with_login

ISSUER, APP = "https://login.example/$realm", "https://app.example"


@pytest.fixture(autouse=True)
def env(tmp_path, monkeypatch):
    """An empty .env, and a shell without these settings."""
    monkeypatch.setattr("quicksand.base.env_file.FILE", tmp_path / ".env")
    monkeypatch.setenv("ENVIRONMENT", "development")
    for name in (*login.EVERY_SERVICE, *login.EDGE):
        monkeypatch.delenv(name, raising=False)
    return tmp_path / ".env"


@pytest.fixture
def configured(env, monkeypatch):
    env.write_text(f"QS_TOKEN_ISSUER='{ISSUER}'\nQS_TOKEN_AUDIENCE=\nQS_CORS_ORIGINS=https://old.example\n")
    monkeypatch.setenv("QS_CORS_ORIGINS", APP)


def test_the_native_runtime_accepts_each_setting_of_the_edge():
    settings = {"edge": dict.fromkeys(login.EDGE, "1") | {login.CORS: APP}}
    assert Plan(9000, settings=settings).settings == settings


def test_compose_passes_on_every_setting_for_tokens():
    assert {*login.TOKENS, "QS_TOKEN_KEYS_FILE"} == {f"QS_TOKEN_{name.upper()}" for name in TokenSettings.model_fields}
    services = compose_files.merged()["services"]
    passed = {name: (*login.EVERY_SERVICE, *service.pass_env) for name, service in SERVICES.items()}
    for name, variables in {"edge": login.EDGE, **passed}.items():
        assert [key for key, value in services[name]["environment"].items() if value is None] == [*variables]


def test_a_native_stack_gets_the_variables_of_sentry_and_opentelemetry(env):
    given = {"SENTRY_DSN": "https://key@sentry.example/1", "OTEL_EXPORTER_OTLP_HEADERS": "a=Basic%20b,c=d"}
    env.write_text("".join(f"{name}={value}\n" for name, value in given.items()))
    assert Plan(settings=with_login({})).settings == dict.fromkeys(SERVICES, given)


def test_by_default_a_native_stack_gets_nothing():
    assert with_login({}) == {}


@pytest.mark.usefixtures("configured")
def test_a_native_stack_gets_them_and_a_services_own_take_precedence():
    own = {"order": {"QS_TOKEN_ISSUER": "https://own.example"}}
    expected = {name: {"QS_TOKEN_ISSUER": ISSUER} for name in SERVICES} | own
    expected["edge"] = {login.CORS: APP, login.ISSUER: ISSUER}
    assert Plan(settings=with_login(own)).settings == expected


@pytest.mark.usefixtures("configured")
def test_a_swarm_gets_them():
    sent = {}
    deploy.deploy(
        "unit",
        secrets=INFRA / "compose" / "secrets",
        ports={},
        images={image: image for image in deploy.image_references()},
        variables={},
        docker=lambda *_, stdin, **__: sent.update(yaml.safe_load(stdin)["services"]),
    )
    assert sent["edge"]["environment"][login.CORS] == APP
    assert sent["order"]["environment"]["QS_TOKEN_ISSUER"] == "https://login.example/$$realm"
    assert "QS_TOKEN_AUDIENCE" not in sent["order"]["environment"]


@pytest.mark.parametrize("origin", ["app.example", f"{APP}/shop", "https://*.example", f"{APP}:443", "null"])
def test_an_origin_that_no_browser_sends_is_named(env, origin):
    env.write_text(f"QS_CORS_ORIGINS=http://localhost:5173, {origin}\n")
    with pytest.raises(StackError, match="no browser sends") as raised:
        login.check_origins()
    assert f"'{origin}'" in str(raised.value)


@pytest.mark.parametrize("settings", [{"order": {login.CORS: APP}}, {"edge": {"QS_LOG_LEVEL": "debug"}}])
def test_cors_is_the_edges_setting(settings):
    with pytest.raises(StackError, match="the edge's"):
        Plan(settings=settings)
