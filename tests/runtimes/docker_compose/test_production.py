"""Secrets of one's own: made by one command, and taken by everything that refuses the committed ones."""

import json
import os
import shutil
import ssl
import time
from pathlib import Path

import jwt
import pytest

from chassis.http.keys import KeyFile
from quicksand.base import keys
from quicksand.base.shared_secrets import SHARED_SECRETS
from quicksand.base.tokens import LIFETIME_SECONDS
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.docker import preflight
from quicksand.runtimes.docker.production import COMMITTED, make_secrets, rotate_key
from quicksand.runtimes.kubernetes import secret
from quicksand.runtimes.native import StackError
from quicksand.stack import rotation
from quicksand.topology.environment import read_secret

ALL = (*preflight.SECRETS, *preflight.ETCD)


@pytest.fixture
def production(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ENVIRONMENT", "production")


@pytest.fixture
def made(tmp_path: Path) -> Path:
    """A new directory of secrets, made by somebody whose files are usually their own."""
    mask = os.umask(0o077)
    make_secrets(tmp_path / "own" / "secrets")
    os.umask(mask)
    return tmp_path / "own" / "secrets"


def files(directory: Path) -> dict[str, str]:
    """Content by place."""
    return {str(file.relative_to(directory)): file.read_text() for file in directory.rglob("*") if file.is_file()}


@pytest.mark.usefixtures("production")
def test_what_is_made_is_complete_and_fit_for_production(made: Path) -> None:
    assert files(made).keys() == {*files(COMMITTED), preflight.COOKIE, *(shared.place for shared in SHARED_SECRETS)}
    preflight.check_secrets(made, ALL)
    for place in preflight.PASSWORDS:
        read_secret(made / place)
    assert len(set(files(made).values())) == len(files(made))


@pytest.mark.parametrize("place", ALL)
def test_no_secret_of_development_gets_into_production(place: str, made: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (made / place).write_bytes((COMMITTED / place).read_bytes())
    preflight.check_secrets(made, ALL)
    monkeypatch.setenv("ENVIRONMENT", "production")
    with pytest.raises(StackError, match=rf"secret {place} is a development secret, and ENVIRONMENT=production"):
        preflight.check_secrets(made, ALL)


def test_secrets_from_before_there_was_a_swarm_are_enough_for_one_machine(made: Path) -> None:
    for place in preflight.ETCD:
        (made / place).unlink()
    preflight.check_secrets(made)
    with pytest.raises(
        StackError, match=rf"there is no password .*{preflight.ETCD_KEY}: .*quicksand secrets {made} makes"
    ):
        preflight.check_secrets(made, ALL)
    assert make_secrets(made) == len(preflight.ETCD)
    preflight.check_secrets(made, ALL)


@pytest.mark.usefixtures("production")
def test_a_shared_secret_is_optional_and_checked_if_named(made: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (shared,) = SHARED_SECRETS
    monkeypatch.setenv(shared.variable, str(file := made / shared.place))
    assert preflight.shared_file(shared) == file

    file.write_text("dev-only-shared-secret")
    with pytest.raises(StackError, match=rf"{shared.variable}: secret .* is a development secret"):
        preflight.shared_file(shared)
    file.unlink()
    with pytest.raises(StackError, match=rf"{shared.variable} names .*, which is no file"):
        preflight.shared_file(shared)

    monkeypatch.delenv(shared.variable)
    preflight.check_secrets(made, ALL)
    assert preflight.shared_file(shared).read_bytes() == b"\n"  # Swarm has no empty secrets


def test_etcds_certificate_belongs_to_its_key(made: Path) -> None:
    for directory in (COMMITTED, made):
        key, certificate = (directory / place for place in preflight.ETCD)
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(certificate, key)  # else raises


def test_nobody_else_enters_and_everybody_inside_reads(made: Path) -> None:
    assert made.stat().st_mode & 0o777 == 0o700
    assert {each.stat().st_mode & 0o777 for each in made.iterdir()} == {0o755}
    assert {(made / place).stat().st_mode & 0o777 for place in files(made)} == {0o644}


def test_services_in_production_accept_what_its_key_signs(made: Path) -> None:
    key, public = str(made / preflight.SIGNING_KEY), made / preflight.TOKEN_KEYS
    token = Tokens.load(given={"TOKEN_SIGNING_KEY": key, "ENVIRONMENT": "production"}).of("me")
    found = KeyFile(public, production=True).find(jwt.get_unverified_header(token)["kid"])
    assert found is not None
    assert jwt.decode(token, found, ["ES256"], audience="quicksand")["sub"] == "me"


def test_services_accept_a_new_key_and_the_one_before_without_a_restart(
    made: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    key, public = made / preflight.SIGNING_KEY, made / preflight.TOKEN_KEYS
    seen = KeyFile(public, production=True)
    seen.check_seconds = 0
    issued = [Tokens(key).of("me")]
    monkeypatch.setattr(time, "sleep", lambda _: issued.append(Tokens(key).of("you")))  # while services look
    for _ in range(2):
        rotate_key(made)
        issued.append(Tokens(key).of("me"))
        kids = [jwt.get_unverified_header(token)["kid"] for token in issued[-3:]]
        assert kids[0] == kids[1] != kids[2]
        assert all(seen.find(kid) for kid in kids)
    assert seen.find(jwt.get_unverified_header(issued[0])["kid"]) is None
    assert {(made / place).stat().st_mode & 0o777 for place in files(made)} == {0o644}


def test_the_previous_key_ends_with_its_last_token(made: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupt() -> None:
        raise InterruptedError

    def valid_after(seconds: float) -> list[bool]:
        kids = [key["kid"] for key in json.loads(public.read_bytes())["keys"]]
        with monkeypatch.context() as later:
            later.setattr(time, "time", lambda now=time.time(): now + seconds)  # noqa: B008  the time before the patch
            return [KeyFile(public).find(kid) is not None for kid in kids]

    public = made / preflight.TOKEN_KEYS
    monkeypatch.setattr(keys, "RELOAD_SECONDS", 0)
    with pytest.raises(StackError):
        rotate_key(made, interrupt)
    assert valid_after(2 * LIFETIME_SECONDS) == [True, True], "the previous key still signs"
    rotate_key(made)
    assert valid_after(LIFETIME_SECONDS / 2) == [True, True]
    assert valid_after(LIFETIME_SECONDS) == [True, False]


def test_the_committed_key_is_not_rotated() -> None:
    first = files(COMMITTED)
    with pytest.raises(StackError, match=r"is development's and stays: generate production secrets .quicksand secrets"):
        rotate_key(COMMITTED.parent / "secrets")
    assert files(COMMITTED) == first


@pytest.mark.parametrize("place", [preflight.SIGNING_KEY, preflight.TOKEN_KEYS])
def test_a_key_that_is_elsewhere_is_not_rotated(made: Path, place: str) -> None:
    (made / place).unlink()
    with pytest.raises(StackError, match=rf"there is no .*{place}: rotate keys where tokens are signed"):
        rotate_key(made)


def test_made_again_only_what_is_missing_is_new(made: Path) -> None:
    first = files(made)
    (made / "redis" / "order").unlink()
    assert make_secrets(made) == 1
    second = files(made)
    assert second.keys() == first.keys()
    assert {place for place in first if first[place] != second[place]} == {"redis/order"}


def test_a_public_key_without_its_private_one_stays(made: Path) -> None:
    first = files(made)
    (made / preflight.SIGNING_KEY).unlink()
    assert make_secrets(made) == 0
    assert files(made).items() < first.items()


def test_a_place_that_is_a_file(tmp_path: Path) -> None:
    (tmp_path / "taken").touch()
    with pytest.raises(StackError, match=r"taken cannot be written \(File exists\): choose another directory"):
        make_secrets(tmp_path / "taken")


@pytest.mark.parametrize("place", ["rabbitmq/order", "patroni/api", "tokens"])
def test_a_copy_from_before_a_rotation_is_not_current(made, tmp_path, monkeypatch, place):
    monkeypatch.setattr(keys, "RELOAD_SECONDS", 0)
    copy, before = shutil.copytree(made, tmp_path / "copy"), secret.contents(made, environment="production")
    if place == "tokens":
        rotate_key(made)
    else:
        rotation.write(made, {place: ["new", *rotation.read(made / place)]})
    assert secret.is_current(before, made), "a rotation that was interrupted can be repeated"
    if place != "tokens":
        rotation.write(made, {place: ["new"]})
    after = secret.contents(made, environment="production")
    assert (secret.is_current(after, made), secret.is_current(after, copy)) == (True, False)
    changed = preflight.TOKEN_KEYS if place == "tokens" else place
    assert secret.first_outdated(after, copy, ["postgres", changed.partition("/")[0]]) == changed
    assert secret.first_outdated(after, copy, ["postgres"]) == "", "an external server's password may change"


def test_the_public_webhook_secret_does_not_replace_a_deployed_one_in_development(made, monkeypatch):
    shared = SHARED_SECRETS[0]
    monkeypatch.setenv(shared.variable, str(made / shared.place))
    deployed = secret.contents(made, environment="development")
    monkeypatch.delenv(shared.variable)
    assert secret.contents(made, environment="development") != deployed
    assert secret.contents(made, environment="development", deployed=deployed) == deployed


@pytest.mark.usefixtures("production")
def test_a_deployed_cookie_and_webhook_secret_outlast_a_shell_that_lacks_them(made, monkeypatch):
    shared = SHARED_SECRETS[0]
    monkeypatch.setenv(shared.variable, str(made / shared.place))
    deployed = secret.contents(made, environment="production")
    monkeypatch.delenv(shared.variable)
    (made / preflight.COOKIE).unlink()
    assert secret.contents(made, environment="production", deployed=deployed) == deployed

    monkeypatch.setenv(shared.variable, "")
    assert secret.key(shared.place) not in secret.contents(made, environment="production", deployed=deployed)
    make_secrets(made)
    assert secret.first_outdated(deployed, made, ["erlang"]) == preflight.COOKIE


def test_a_rotation_of_the_key_can_be_repeated_after_two_interruptions(made):
    def interrupt():
        raise InterruptedError

    def attempt():
        with pytest.raises(InterruptedError):
            keys.replace(made / preflight.SIGNING_KEY, [made / preflight.TOKEN_KEYS], interrupt)

    attempt()
    deployed = secret.contents(made, environment="production")
    attempt()
    assert secret.is_current(deployed, made)
