"""The provider of `provider/provider.js`, as a process that can rotate its key and be stopped."""

import asyncio
import base64
import hashlib
import json
import secrets
from pathlib import Path
from uuid import uuid4

import aiohttp
from cryptography.hazmat.primitives.asymmetric import rsa
from jwt.algorithms import RSAAlgorithm
from yarl import URL

PROGRAM = Path(__file__).with_name("provider") / "provider.js"
API = "https://api.shop.example"  # the audience, which is never contacted


def _key(algorithm: str, use: str) -> dict:
    key = RSAAlgorithm.to_jwk(rsa.generate_private_key(65537, 2048), as_dict=True)
    del key["key_ops"]
    return key | {"kid": uuid4().hex, "alg": algorithm, "use": use}


class IdentityProvider:
    """Like Keycloak, it publishes a key for encryption beside those for signatures."""

    def __init__(self, url: str, redirects: dict[str, str], directory: Path) -> None:
        self.url = url
        self.keys = [_key("RS256", "sig"), _key("RSA-OAEP", "enc")]
        self._redirects = redirects
        self._file = directory / "provider.json"
        self._process = None

    def write_settings(self) -> Path:
        """The file that `PROGRAM` takes as its argument."""
        self._file.write_text(json.dumps({"issuer": self.url, "redirects": self._redirects, "keys": self.keys}))
        return self._file

    async def start(self) -> None:
        self._process = await asyncio.create_subprocess_exec(
            "node", PROGRAM, self.write_settings(), stdout=asyncio.subprocess.PIPE
        )
        async for line in self._process.stdout:
            if line == b"listening\n":
                return
        raise AssertionError("the provider has not started; `make test-web-pages` installs it")

    async def stop(self) -> None:
        if self._process is not None and self._process.returncode is None:
            self._process.kill()
            await self._process.communicate()

    async def rotate(self) -> None:
        """Sign with a new key at once, and keep publishing the others. The library reads its keys only at its start."""
        self.keys.insert(0, await asyncio.to_thread(_key, "RS256", "sig"))
        await self.stop()
        await self.start()

    async def log_in(self, user: str, scope: str = "shop", resource: str = API) -> dict:
        """The token response of the authorization code flow with PKCE, without a browser."""
        verifier = secrets.token_urlsafe(32)
        challenge = base64.urlsafe_b64encode(hashlib.sha256(verifier.encode()).digest()).rstrip(b"=").decode()
        client = {"client_id": "web-app", "redirect_uri": self._redirects["web-app"], "resource": resource}
        query = {"response_type": "code", "scope": f"openid {scope}", "code_challenge_method": "S256"}
        async with aiohttp.ClientSession(cookie_jar=aiohttp.CookieJar(unsafe=True), raise_for_status=True) as session:
            async with session.get(f"{self.url}/auth", params=client | query | {"code_challenge": challenge}) as form:
                action = form.url
            async with session.post(action, data={"user": user}) as app:
                code = URL(app.url).query["code"]
            grant = {"grant_type": "authorization_code", "code": code, "code_verifier": verifier}
            async with session.post(f"{self.url}/token", data=client | grant) as response:
                return await response.json()
