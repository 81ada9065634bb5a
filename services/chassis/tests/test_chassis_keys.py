"""The key file: rotated without a restart, never believed blindly."""

import errno
import json
from pathlib import Path
from typing import Any
from unittest import mock

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric import ec, ed448, rsa
from jwt.algorithms import ECAlgorithm, OKPAlgorithm, RSAAlgorithm

from chassis.http.keys import KeyFile
from chassis.runtime.settings import SettingsError


def jwk(kid: str, *, private: bool = False) -> dict[str, Any]:
    key = ec.generate_private_key(ec.SECP256R1())
    document: dict[str, Any] = ECAlgorithm.to_jwk(key if private else key.public_key(), as_dict=True)
    return {**document, "kid": kid}


def jwks(*keys: dict[str, Any]) -> str:
    return json.dumps({"keys": keys})


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "token_keys.json"


def test_a_rotated_key_is_found_and_a_withdrawn_one_is_not_without_a_restart(file: Path) -> None:
    file.write_text(jwks(jwk("old")))
    keys = KeyFile(file)
    keys.check_seconds = 3600
    assert isinstance(keys.find("old"), jwt.PyJWK)
    fresh = file.with_suffix(".new")
    fresh.write_text(jwks(jwk("new")))
    fresh.replace(file)
    assert keys.find("new") is None
    keys.check_seconds = 0
    assert keys.find("new") is not None
    assert keys.find("old") is None


@pytest.mark.parametrize("content", ["", "{", '{"keys": []}', None], ids=repr)
def test_a_file_that_breaks_later_has_no_keys_until_it_is_whole_again(file: Path, content: str | None) -> None:
    file.write_text(jwks(jwk("old")))
    keys = KeyFile(file)
    keys.check_seconds = 0
    file.unlink() if content is None else file.write_text(content)
    assert keys.find("old") is None
    keys.check_seconds = 3600
    file.write_text(jwks(jwk("new"), jwk("newer")))
    assert (keys.find("old"), keys.find("newer") is None) == (None, False)


def test_a_read_that_fails_is_repeated_although_the_file_does_not_change_again(file: Path) -> None:
    file.write_text(jwks(jwk("old")))
    keys = KeyFile(file)
    keys.check_seconds = 0
    file.write_text(jwks(jwk("newer")))
    with mock.patch.object(Path, "read_bytes", side_effect=OSError(errno.EMFILE, "Too many open files")):
        assert keys.find("old") is None
    assert keys.find("newer") is not None


def test_unusable_keys_are_skipped_and_the_others_count(file: Path) -> None:
    strong, weak = (
        RSAAlgorithm.to_jwk(rsa.generate_private_key(65537, bits).public_key(), as_dict=True) for bits in (2048, 1024)
    )
    unusable = {
        "weak": weak,
        "for encryption": strong | {"use": "enc"},
        "for wrapping": strong | {"key_ops": ["wrapKey"]},
        "another algorithm": strong | {"alg": "RSA-OAEP"},
        "an HMAC": strong | {"alg": "HS256"},
        "incomplete": {"kty": "RSA"},
        "odd": jwk("") | {"x": 7},
        "unknown": {"kty": ["AKP"]},
    }
    file.write_text(
        jwks(jwk("ec"), strong | {"kid": "rsa"}, *(key | {"kid": kid} for kid, key in unusable.items()), None)
    )
    keys = KeyFile(file)
    assert [keys.find(kid).algorithm_name for kid in ("ec", "rsa")] == ["ES256", "RS256"]
    assert [kid for kid in unusable if keys.find(kid)] == []
    assert KeyFile(file, algorithms=["PS256"]).find("rsa").algorithm_name == "PS256"


WRONG = {
    "empty": "",
    "no JSON": "{",
    "no keys": jwks(),
    "a list": "[]",
    "a key without a name": jwks({name: value for name, value in jwk("a").items() if name != "kid"}),
    "a private key": jwks(jwk("a", private=True)),
    "a key of another kind": jwks(
        {**OKPAlgorithm.to_jwk(ed448.Ed448PrivateKey.generate().public_key(), as_dict=True), "kid": "a"}
    ),
    "a shared secret": jwks({"kty": "oct", "k": "c2VjcmV0", "kid": "a"}),
}


@pytest.mark.parametrize("name", WRONG)
def test_a_wrong_file_stops_the_start_with_a_sentence_that_names_it(file: Path, name: str) -> None:
    file.write_text(WRONG[name])
    with pytest.raises(SettingsError, match=f"token_keys_file {file}"):
        KeyFile(file)


def test_a_missing_file_stops_the_start_with_a_sentence_that_names_it(file: Path) -> None:
    with pytest.raises(SettingsError, match="token_keys_file"):
        KeyFile(file)


def test_production_refuses_a_development_key(file: Path) -> None:
    file.write_text(jwks(jwk("dev-only-1")))
    KeyFile(file)
    with pytest.raises(SettingsError, match="development key"):
        KeyFile(file, production=True)
