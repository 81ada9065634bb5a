"""Tokens of an OpenID Connect provider, which is a real HTTP server here. tests/shop/login has a certified one."""

import asyncio
import gzip
import json
import time
from contextlib import AsyncExitStack

import jwt
import pytest
from aiohttp import web
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from pydantic import ValidationError

from chassis.check import issuer as check
from chassis.http.authentication import Authenticator
from chassis.http.issuer import DISCOVERY, MAX_DOCUMENT_BYTES, Issuer
from chassis.http.keys import TokenSettings
from chassis.http.problems import ProblemError
from chassis.runtime import SettingsError
from outside.certificates import Authority
from outside.waiting import eventually, until

RSA = rsa.generate_private_key(65537, 2048)
PRIVATE = {
    "RS256": RSA,
    "PS256": RSA,
    "ES256": ec.generate_private_key(ec.SECP256R1()),
    "EdDSA": ed25519.Ed25519PrivateKey.generate(),
}
REALM = "/realms/main"


def jwk(kid, algorithm="RS256"):
    public = jwt.get_algorithm_by_name(algorithm).to_jwk(PRIVATE[algorithm].public_key(), as_dict=True)
    return public | {"kid": kid, "alg": algorithm}


class Provider:
    """`responses` replaces what a path responds. Requests for the keys wait while `responding` is cleared."""

    def __init__(self):
        self.url = ""
        self.keys = [jwk("first")]
        self.discovery = {}
        self.responses = {}
        self.requests = []
        self.responding = asyncio.Event()
        self.responding.set()
        self.runner = web.ServerRunner(web.Server(self.respond))

    async def start(self, tls=None):
        await self.runner.setup()
        await web.TCPSite(self.runner, "127.0.0.1", 0, ssl_context=tls).start()
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.runner.addresses[0][1]}{REALM}"
        self.discovery = {"issuer": self.url, "jwks_uri": f"{self.url}/keys"}

    async def respond(self, request):
        path, keys = request.path.removeprefix(REALM), {"keys": [*self.keys]}
        self.requests.append(path)
        if path in self.responses:
            return web.Response(**self.responses[path])
        if path == "/keys":
            await self.responding.wait()
        return web.json_response({DISCOVERY: self.discovery, "/keys": keys}[path])

    def header(self, kid="first", algorithm="RS256", **changes):
        claims = {"iss": self.url, "sub": "me", "aud": "quicksand", "exp": int(time.time()) + 600} | changes
        claims = {name: value for name, value in claims.items() if value is not None}
        key = jwt.PyJWK(jwt.get_algorithm_by_name(algorithm).to_jwk(PRIVATE[algorithm], as_dict=True), algorithm)
        return "Bearer " + jwt.encode(claims, key, algorithm, {"kid": kid} if kid else None)


@pytest.fixture
async def provider():
    provider = Provider()
    await provider.start()
    yield provider
    provider.responding.set()
    await provider.runner.cleanup()


@pytest.fixture
async def start(provider, tmp_path, monkeypatch):
    """Starts an authenticator for the provider, with these settings."""
    monkeypatch.setattr(Issuer, "min_interval_seconds", 0.01)
    monkeypatch.setattr(Issuer, "retry_seconds", 0.01)
    monkeypatch.setattr(Issuer, "wait_seconds", 60)
    monkeypatch.setattr(Issuer, "timeout_seconds", 60)
    async with asyncio.TaskGroup() as group, AsyncExitStack() as stack:

        def start(*, production=False, **changes):
            settings = TokenSettings(**{"issuer": provider.url, "keys_file": tmp_path / "keys.json"} | changes)
            authenticator = Authenticator(settings, production=production)
            stack.callback(group.create_task(authenticator.issuer.run()).cancel)
            return authenticator

        yield start


async def status(authenticator, header):
    try:
        await authenticator.caller(header)
    except ProblemError as error:
        return error.status
    return 200


@pytest.mark.parametrize("algorithm", PRIVATE)
async def test_the_issuers_url_is_enough_for_each_algorithm(provider, start, algorithm):
    provider.keys = [jwk("other") | {"use": "enc"}, jwk("first", algorithm)]
    assert (await start().caller(provider.header(algorithm=algorithm))).principal == "me"


@pytest.mark.parametrize(
    ("changes", "cause"),
    [
        ({"iss": "https://other.example"}, "is not from the issuer http://127.0.0.1"),
        ({"iss": None}, "is not from the issuer"),
        ({"aud": ["account", "quicksand-2"]}, "is for another audience"),
        ({"aud": "account quicksand"}, "is for another audience"),
        ({"aud": None}, "lacks the claim aud"),
        ({"exp": None}, "lacks the claim exp"),
        ({"exp": 1}, "has expired"),
        ({"nbf": 2**40}, "is not valid yet"),
        ({"algorithm": "PS256"}, "is not signed with the algorithm of its key"),
        ({"algorithm": "EdDSA"}, r"is not signed with an accepted algorithm \(RS256, PS256\)"),
        ({"kid": "unknown"}, "unknown key"),
        ({"kid": None}, "has no kid"),
        ({"sub": 7}, "subject that is no string"),
        ({"sub": ""}, "not 1 to 255 characters"),
        ({"sub": "x" * 256}, "not 1 to 255 characters"),
        ({"sub": "\ud800"}, "control characters"),
    ],
)
async def test_a_wrong_token_gets_401_with_the_cause(provider, start, changes, cause):
    with pytest.raises(ProblemError, match=cause) as raised:
        await start(algorithms="RS256, PS256").caller(provider.header(**changes))
    assert raised.value.status == 401


async def test_the_leeway_is_a_setting(provider, start):
    header = provider.header(iat=int(time.time()) + 250)
    assert [await status(start(**each), header) for each in ({}, {"leeway_seconds": 300})] == [401, 200]


@pytest.mark.parametrize(
    ("settings", "claims"),
    [
        ({"scope_claim": "scope"}, {"scope": "read admin", "aud": ["account", "quicksand"]}),
        ({"scope_claim": "scp"}, {"scp": "read admin", "scope": "other"}),
        ({"scope_claim": "roles"}, {"roles": ["read", "admin", 7]}),
        ({"scope_claim": "urn:roles"}, {"urn:roles": {"read": {"1": "a"}, "admin": {"1": "a"}, "revoked": {}}}),
        ({"scope_claim": "realm_access.roles"}, {"realm_access": {"roles": ["read", "admin"]}}),
        ({"scope_claim": "https://app.example/roles"}, {"https://app.example/roles": ["read", "admin"]}),
        (
            {"scope_claim": "cognito:groups", "audience_claim": "client_id", "audience": "web, phone"},
            {"cognito:groups": ["read", "admin"], "client_id": "phone", "aud": None},
        ),
    ],
)
async def test_scopes_and_audience_are_read_where_the_settings_say(provider, start, settings, claims):
    assert (await start(**settings).caller(provider.header(**claims))).scopes == {"read", "admin"}


async def test_a_scope_that_any_client_may_request_counts_for_nothing_until_its_claim_is_named(provider, start):
    caller = await start().caller(provider.header(scope="openid admin"))
    assert not caller.scopes
    with pytest.raises(ProblemError, match="until QS_TOKEN_SCOPE_CLAIM names their claim") as raised:
        caller.require("admin")
    assert raised.value.status == 403


@pytest.mark.parametrize("access", [None, "admin", {"roles": {"admin": False}}, {"roles": ["not admin"]}])
async def test_nothing_else_is_taken_for_a_scope(provider, start, access):
    caller = await start(scope_claim="access.roles").caller(provider.header(access=access, scope="admin"))
    assert "admin" not in caller.scopes


async def test_requests_with_a_new_key_share_one_fetch(provider, start):
    authenticator = start(refresh_seconds=86_400)
    await authenticator.caller(provider.header())
    await asyncio.sleep(0)
    assert await status(authenticator, provider.header("unknown")) == 401  # no fetch is pending after this
    provider.requests.clear()
    provider.keys.append(jwk("second"))
    statuses = await asyncio.gather(*(status(authenticator, provider.header("second", sub=f"{n}")) for n in range(20)))
    assert (set(statuses), provider.requests) == ({200}, ["/keys"])


async def test_a_key_that_is_published_during_a_fetch_is_found(provider, start):
    provider.responding.clear()
    authenticator = start()
    await until(lambda: "/keys" in provider.requests)
    provider.keys.append(jwk("second"))
    waiting = asyncio.create_task(status(authenticator, provider.header("second")))
    await asyncio.sleep(0)
    provider.responding.set()
    assert await waiting == 200


async def test_unknown_keys_neither_flood_the_provider_nor_pile_up(provider, start, monkeypatch):
    monkeypatch.setattr(Issuer, "min_interval_seconds", 3600)
    authenticator = start()
    await authenticator.caller(provider.header())
    authenticator.issuer.max_waiting = 3
    waiting = [asyncio.create_task(status(authenticator, provider.header(f"unknown-{n}"))) for n in range(3)]
    await asyncio.sleep(0.05)
    assert await status(authenticator, provider.header("one more")) == 503
    assert await status(authenticator, provider.header(sub="another")) == 200
    assert await status(authenticator, provider.header("foreign", iss="https://other.example")) == 401
    assert provider.requests == [DISCOVERY, "/keys"]
    assert [each.cancel() for each in waiting] == [True] * 3


async def test_a_removed_key_ends_its_cached_tokens_at_the_next_refresh(provider, start):
    authenticator, header = start(refresh_seconds=1), provider.header()
    await authenticator.caller(header)
    provider.keys = [jwk("second")]
    await eventually(lambda: status(authenticator, header), lambda found: found == 401)


async def test_an_issuer_revokes_its_only_key(provider, start):
    authenticator, header = start(), provider.header()
    await authenticator.caller(header)
    provider.keys = []
    await eventually(lambda: status(authenticator, provider.header("unknown")), lambda found: found == 503)
    assert await status(authenticator, header) == 503


GARBAGE = {
    "an error": ({"status": 500}, "responds with 500"),
    "a redirect": ({"status": 302, "headers": {"Location": f"{REALM}{DISCOVERY}"}}, "responds with 302"),
    "a page": ({"text": "<html>"}, "is no JWKS"),
    "deep JSON": ({"text": "[" * 100_000}, "is no JWKS"),
    "a huge body": ({"text": " " * (MAX_DOCUMENT_BYTES + 1)}, "more than 262144 bytes"),
    "a huge compressed body": (
        {"body": gzip.compress(b" " * 10 * MAX_DOCUMENT_BYTES), "headers": {"Content-Encoding": "gzip"}},
        "more than 262144 bytes",
    ),
}


@pytest.mark.parametrize("name", GARBAGE)
async def test_the_last_good_keys_outlast_a_broken_provider(provider, start, name):
    authenticator = start()
    await authenticator.caller(provider.header())
    provider.responses["/keys"], reason = GARBAGE[name]
    provider.keys.append(jwk("second"))

    await eventually(lambda: status(authenticator, provider.header("unknown")), lambda found: found == 503)
    assert reason in authenticator.issuer.failure
    assert authenticator.issuer.fault() is None
    assert await status(authenticator, provider.header(sub="another")) == 200

    provider.responses.clear()
    await until(lambda: not authenticator.issuer.failure)
    assert await status(authenticator, provider.header("second")) == 200


async def test_without_any_key_tokens_get_503_until_the_provider_is_back(provider, start):
    provider.responses[DISCOVERY] = {"status": 503}
    authenticator = start()
    with pytest.raises(ProblemError, match="try again") as raised:
        await authenticator.caller(provider.header())
    assert (raised.value.status, {*raised.value.headers}) == (503, {"Retry-After", "X-Unavailable"})
    assert "responds with 503" in authenticator.issuer.fault()
    provider.responses.clear()
    await until(lambda: authenticator.issuer.fault() is None)
    assert await status(authenticator, provider.header()) == 200


@pytest.mark.parametrize("limit", ["wait_seconds", "timeout_seconds"])
async def test_a_provider_that_hangs_holds_no_request(provider, start, limit):
    provider.responding.clear()
    authenticator = start()
    setattr(authenticator.issuer, limit, 0.05)
    assert await status(authenticator, provider.header()) == 503


async def test_the_issuer_is_compared_exactly_and_may_end_with_a_slash(provider, start):
    provider.discovery["issuer"] = slashed = f"{provider.url}/"
    assert await status(start(issuer=slashed), provider.header(iss=slashed)) == 200
    [finding] = await check.check(TokenSettings(issuer=provider.url), production=False)
    assert not finding.ok
    assert f"names the issuer '{slashed}'" in finding.sentence


async def test_keys_may_have_another_address_than_the_issuer(provider, start):
    authenticator = start(issuer="https://login.example", keys_url=f"{provider.url}/keys")
    assert await status(authenticator, provider.header(iss="https://login.example")) == 200
    assert DISCOVERY not in provider.requests


async def test_keys_come_only_over_trusted_tls(tmp_path):
    authority, provider = Authority(tmp_path), Provider()
    await provider.start(authority.issue().serving())

    async def finding(**settings):
        [found] = await check.check(
            TokenSettings(issuer=provider.url, scope_claim="roles", **settings), production=True
        )
        return found.ok, found.sentence

    try:
        trusted = str(authority.file)
        assert await finding(ca_file=trusted) == (True, f"the issuer {provider.url} publishes keys for RS256")
        assert "certificate verify failed" in (await finding())[1]
        provider.discovery["jwks_uri"] = provider.discovery["jwks_uri"].replace("https", "http")
        assert "names keys without TLS" in (await finding(ca_file=trusted))[1]
    finally:
        await provider.runner.cleanup()


@pytest.mark.parametrize(
    ("production", "accept", "expected"),
    [(False, "development", 200), (False, "never", 401), (True, "development", 401), (True, "always", 200)],
)
async def test_the_key_file_counts_beside_an_issuer_in_development(provider, tmp_path, production, accept, expected):
    file = tmp_path / "keys.json"
    file.write_text(json.dumps({"keys": [jwk("own", "ES256")]}))
    theirs = {"audience": "api", "scope_claim": "roles", "algorithms": "RS256"}
    settings = TokenSettings(issuer="https://login.example", keys_file=file, accept_keys_file=accept, **theirs)
    authenticator, header = (
        Authenticator(settings, production=production),
        provider.header("own", "ES256", iss=None, scope="admin"),
    )
    assert await status(authenticator, header) == expected
    if expected == 200:
        assert (await authenticator.caller(header)).scopes == {"admin"}


@pytest.mark.parametrize(
    ("settings", "sentence"),
    [
        ({"issuer": "login.example"}, "is not a URL"),
        ({"issuer": "https://me:secret@login.example"}, "has a user name"),
        ({"algorithms": "RS256,HS256"}, "list one or more of"),
        ({"algorithms": "none"}, "list one or more of"),
        ({"algorithms": ""}, "list one or more of"),
        ({"keys_url": "https://login.example/keys"}, "set QS_TOKEN_ISSUER"),
        ({"issuer": "http://login.example"}, "QS_TOKEN_ISSUER .* use https in production"),
        ({"issuer": "https://login.example", "keys_url": "http://login.example"}, "QS_TOKEN_KEYS_URL .* use https"),
        ({"issuer": "https://login.example", "ca_file": "missing.pem"}, "QS_TOKEN_CA_FILE missing.pem"),
    ],
)
def test_a_wrong_setting_stops_the_start(settings, sentence):
    with pytest.raises((ValidationError, SettingsError), match=sentence):
        Authenticator(TokenSettings(**settings), production=True)


@pytest.mark.parametrize("algorithm", PRIVATE)
async def test_a_fetch_keeps_the_cached_tokens_of_an_unchanged_key(provider, start, algorithm):
    provider.keys = [jwk("first", algorithm)]
    authenticator, header = start(), provider.header(algorithm=algorithm)
    cached = await authenticator.caller(header)
    assert await status(authenticator, provider.header("unknown")) == 401
    assert await authenticator.caller(header) is cached


async def test_another_key_with_the_same_kid_ends_its_cached_tokens(provider, start):
    authenticator, header = start(), provider.header()
    await authenticator.caller(header)
    other = rsa.generate_private_key(65537, 2048).public_key()
    provider.keys = [jwk("first") | jwt.get_algorithm_by_name("RS256").to_jwk(other, as_dict=True)]
    assert await status(authenticator, provider.header("unknown")) == 401
    assert await status(authenticator, header) == 401
