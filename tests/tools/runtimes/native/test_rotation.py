"""Passwords that are replaced: whenever that is interrupted, everybody still gets in, and it can be repeated."""

import json
import re
import time
from collections.abc import Callable, Collection
from hashlib import sha256
from itertools import count
from pathlib import Path
from typing import cast

import pytest

from quicksand.base.passwords import FILES
from quicksand.runtimes.docker.preflight import SIGNING_KEY, TOKEN_KEYS
from quicksand.runtimes.docker.production import make_secrets, rotate_key
from quicksand.stack import Stack, StackError
from quicksand.stack.rotation import KINDS, read, rotate

MANY = 1000  # steps: more than any rotation has


class Interrupted(BaseException):
    """Somebody pressed Ctrl-C."""


class Servers:
    """What the servers accept, by the place of each password. `steps` is how many are done until an interruption."""

    def __init__(self, secrets: Path) -> None:
        self.own_secrets = secrets
        self.steps = 0
        self._accepted = {place: {_kept(place, read(secrets / place)[0])} for place in FILES.values()}

    def _step(self) -> None:
        self.steps -= 1
        if self.steps < 0:
            raise Interrupted

    def execute(self, *_: str, stdin: str) -> None:
        self._step()
        for role, password in re.findall(r"ROLE (\w+) PASSWORD '(.+)'", stdin):
            self._accepted[f"postgres/{role}"] = {password}

    def control(self, server: str, *words: str, stdin: str = "") -> None:
        self._step()
        if server == "rabbitmq":
            self._accepted[f"rabbitmq/{words[1]}"] = {stdin.strip()}
            return
        known = self._accepted[f"redis/{words[2]}"]
        if "resetpass" in words:
            known.clear()
        known.add(words[-1])

    def names(self) -> list[str]:
        return []

    def rotate_key(self, tell_services: Callable[[], None]) -> None:
        rotate_key(self.own_secrets, tell_services)

    def tell_servers(self, _: Collection[str]) -> None:
        self._step()
        self._accepted["patroni/api"] = {read(self.own_secrets / "patroni/api")[0]}

    def tell_services(self) -> None:
        self._step()

    def tell_exporters(self, _: Collection[str]) -> None:
        self._step()

    def accept(self, place: str, password: str) -> bool:
        """Whether this user gets in."""
        return _kept(place, password) in self._accepted[place]


def _kept(place: str, password: str) -> str:
    """How the server keeps this password."""
    return f"#{sha256(password.encode()).hexdigest()}" if place.startswith("redis/") else password


@pytest.fixture
def servers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Servers:
    monkeypatch.setattr(time, "sleep", lambda _: None)
    make_secrets(tmp_path)
    return Servers(tmp_path)


def test_whenever_it_is_interrupted_everybody_gets_in(servers: Servers, tmp_path: Path) -> None:
    first = {place: read(tmp_path / place)[0] for place in FILES.values()}
    key = json.loads((tmp_path / SIGNING_KEY).read_text())["kid"]
    for steps in count():
        servers.steps = steps
        try:
            rotate(cast("Stack", servers), KINDS)
            break
        except Interrupted:
            for place in FILES.values():
                passwords = read(tmp_path / place)
                tried = passwords[:1] if place.startswith("redis/") else passwords
                assert any(servers.accept(place, password) for password in tried), f"{place} after {steps} steps"
    for place, old in first.items():
        (new,) = read(tmp_path / place)
        assert servers.accept(place, new)
        assert not servers.accept(place, old)
    assert key in (tmp_path / TOKEN_KEYS).read_text()
    assert key not in (tmp_path / SIGNING_KEY).read_text()


def test_a_rotation_of_another_kind_finishes_one_that_was_interrupted(servers: Servers, tmp_path: Path) -> None:
    (old,), untouched = read(tmp_path / "postgres/replicator"), read(tmp_path / "redis/order")
    with pytest.raises(Interrupted):
        rotate(cast("Stack", servers), ["postgres"])
    servers.steps = MANY
    rotate(cast("Stack", servers), ["patroni"])
    (new,) = read(tmp_path / "postgres/replicator")
    assert servers.accept("postgres/replicator", new)
    assert not servers.accept("postgres/replicator", old)
    assert read(tmp_path / "redis/order") == untouched


def test_a_second_rotation_at_the_same_time_is_refused(servers: Servers, monkeypatch: pytest.MonkeyPatch) -> None:
    servers.steps = MANY
    monkeypatch.setattr(servers, "tell_services", lambda: rotate(cast("Stack", servers), ["redis"]))
    with pytest.raises(StackError, match=r"another command replaces the secrets in .*: wait until it has ended"):
        rotate(cast("Stack", servers), ["postgres"])
