"""A token that was checked before is let in without its signature being checked again, as long as nothing changed."""

import json
import time
from pathlib import Path
from typing import Any

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from jwt.algorithms import ECAlgorithm

from chassis.http.authentication import Authenticator
from chassis.http.keys import LEEWAY_SECONDS, KeyFile, TokenSettings
from chassis.http.problems import ProblemError

LIFETIME_SECONDS = 600


class Issuer:
    """Signs tokens, and publishes its key in a file; `rotate` replaces the key under the same name."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self.rotate()

    def rotate(self) -> None:
        key = ec.generate_private_key(ec.SECP256R1())
        self._key = jwt.PyJWK(ECAlgorithm.to_jwk(key, as_dict=True))
        public: dict[str, Any] = ECAlgorithm.to_jwk(key.public_key(), as_dict=True)
        self.file.with_suffix(".new").write_text(json.dumps({"keys": [{**public, "kid": "k"}]}))
        self.file.with_suffix(".new").replace(self.file)

    def header(self, subject: str) -> str:
        claims = {"sub": subject, "aud": "quicksand", "exp": int(time.time()) + LIFETIME_SECONDS}
        return "Bearer " + jwt.encode(claims, self._key, "ES256", {"kid": "k"})


@pytest.fixture
def issuer(tmp_path: Path) -> Issuer:
    return Issuer(tmp_path / "keys.json")


@pytest.fixture
def authenticator(issuer: Issuer) -> Authenticator:
    return Authenticator(TokenSettings(keys_file=issuer.file), production=False)


@pytest.fixture
def checks(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The tokens whose signature was checked."""
    checked: list[str] = []
    decode = jwt.decode

    def counted(token: str, *args: Any, **kwargs: Any) -> dict[str, Any]:
        checked.append(token)
        return decode(token, *args, **kwargs)

    monkeypatch.setattr(jwt, "decode", counted)
    return checked


async def test_a_signature_is_checked_once(issuer: Issuer, authenticator: Authenticator, checks: list[str]) -> None:
    header = issuer.header("me")
    assert {(await authenticator.caller(header)).principal for _ in range(3)} == {"me"}
    assert len(checks) == 1


async def test_a_token_ends_although_it_is_known(
    issuer: Issuer, authenticator: Authenticator, monkeypatch: pytest.MonkeyPatch
) -> None:
    header = issuer.header("me")
    await authenticator.caller(header)
    ended = time.time() + LIFETIME_SECONDS + LEEWAY_SECONDS + 1
    monkeypatch.setattr(time, "time", lambda: ended)
    monkeypatch.setattr(jwt, "decode", _expired)
    with pytest.raises(ProblemError, match="expired"):
        await authenticator.caller(header)


def _expired(*_: Any, **__: Any) -> dict[str, Any]:
    raise jwt.ExpiredSignatureError


async def test_a_token_is_worth_nothing_once_its_key_was_replaced(
    issuer: Issuer, authenticator: Authenticator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(KeyFile, "check_seconds", 0)
    header = issuer.header("me")
    await authenticator.caller(header)
    issuer.rotate()
    with pytest.raises(ProblemError, match="wrong signature"):
        await authenticator.caller(header)


async def test_emptying_the_key_file_revokes_known_tokens(
    issuer: Issuer, authenticator: Authenticator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(KeyFile, "check_seconds", 0)
    header = issuer.header("me")
    await authenticator.caller(header)
    issuer.file.write_text("")
    with pytest.raises(ProblemError) as raised:
        await authenticator.caller(header)
    assert raised.value.status == 503


async def test_what_was_refused_is_checked_again(
    issuer: Issuer, authenticator: Authenticator, checks: list[str]
) -> None:
    header = issuer.header("me")[:-4] + "AAAA"
    for _ in range(2):
        with pytest.raises(ProblemError, match="wrong signature"):
            await authenticator.caller(header)
    assert len(checks) == 2


async def test_only_the_tokens_seen_last_are_remembered(
    issuer: Issuer, authenticator: Authenticator, checks: list[str]
) -> None:
    authenticator.known_tokens = 2
    headers = [issuer.header(f"customer-{n}") for n in range(3)]
    for header in (*headers, headers[2], headers[0]):
        await authenticator.caller(header)
    assert len(checks) == 4


@pytest.mark.parametrize("subject", ["me\n", "\nme", "m\ne", "me\r"])
async def test_a_subject_with_a_line_break_is_nobody(
    issuer: Issuer, authenticator: Authenticator, subject: str
) -> None:
    with pytest.raises(ProblemError, match="the subject has control characters"):
        await authenticator.caller(issuer.header(subject))
