"""The pinned images have every fix that the tested servers have."""

import re

from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT

VERSION = r"\d+(?:\.\d+)+"


def versions(text: str) -> list[tuple[int, ...]]:
    return [tuple(map(int, each.split("."))) for each in re.findall(VERSION, text)]


def test_no_pin_is_older_than_a_tested_version() -> None:
    pins, page = env_file.read(CHECKOUT / ".env"), (CHECKOUT / "docs/how-to/server-versions.md").read_text()
    rows = dict(re.findall(r"^\| (\w+) \| ([\d. |]+)$", page, re.MULTILINE))
    assert "PostgreSQL" in rows
    for server, tested in rows.items():
        image = pins[f"IMAGE_{server.upper().removesuffix('QL')}"]
        assert versions(image)[0] >= max(versions(tested)), image
