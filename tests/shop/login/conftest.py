"""A provider, a web app on another origin, and a stack that is configured for both."""

from pathlib import Path

import pytest
from aiohttp import web

from login.identity import API, IdentityProvider
from login.instances import instances, without_issuer
from outside.waiting import eventually
from quicksand.base.ports import HOST
from quicksand.dev.stacks import verified_stack

APP = Path(__file__).with_name("app.html")


@pytest.fixture(scope="session")
def app_settings():
    """What the web app reads at its start."""
    return {}


@pytest.fixture(scope="session")
async def origins(app_settings):
    """Two origins with the same web app. The stack allows the first."""

    async def page(_):
        return web.FileResponse(APP)

    async def settings(_):
        return web.json_response(app_settings)

    app = web.Application()
    app.add_routes([web.get("/", page), web.get("/settings.json", settings)])
    runner = web.AppRunner(app)
    await runner.setup()
    for _ in range(2):
        await web.TCPSite(runner, HOST, 0).start()
    yield [f"http://{HOST}:{port}" for _, port in runner.addresses]
    await runner.cleanup()


@pytest.fixture(scope="session")
def stack(origins, app_settings):
    """It starts while the provider is down. The provider gets the port of the collector, which these tests lack."""

    def up(stack, ports):
        app_settings.update(issuer=f"http://{HOST}:{ports['collector']}", api=f"http://{HOST}:{ports['edge']}")
        with pytest.MonkeyPatch.context() as shell:
            shell.setenv("QS_TOKEN_ISSUER", app_settings["issuer"])
            shell.setenv("QS_TOKEN_AUDIENCE", f"{API}, https://second.shop.example")
            shell.setenv("QS_TOKEN_SCOPE_CLAIM", "scope")
            shell.setenv("QS_CORS_ORIGINS", f"https://app.shop.example,{origins[0]}")
            shell.setenv("QS_LOGIN_CLIENT_ID", "tickets")
            shell.setenv("QS_LOGIN_SCOPE", "openid shop")
            stack.up(replicas=2, patroni=False)

    with verified_stack("login", up) as stack:
        yield stack


@pytest.fixture(scope="session")
async def identity(stack, origins, app_settings, tmp_path_factory, session, shop):
    """The provider, after every instance has fetched its keys."""
    redirects = {"web-app": f"{origins[0]}/", "tickets": f"{stack.url('edge')}/shop/"}
    provider = IdentityProvider(app_settings["issuer"], redirects, tmp_path_factory.mktemp("provider"))
    await eventually(lambda: without_issuer(stack, session), lambda found: found == instances(stack))
    try:
        await provider.start()
        await eventually(lambda: without_issuer(stack, session), lambda found: not found)
        await shop.opened()
        yield provider
    finally:
        await provider.stop()
