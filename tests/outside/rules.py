"""Prometheus' rules, as it reads them."""

from typing import Any

import yaml

from quicksand.base.checkout import INFRA

DIRECTORY = INFRA / "prometheus" / "rules"


def groups(pattern: str) -> list[dict[str, Any]]:
    """The rule groups in these files."""
    documents = [yaml.load(file.read_text(), yaml.CSafeLoader) for file in sorted(DIRECTORY.glob(pattern))]
    return [group for document in documents for group in document["groups"]]


def read(pattern: str = "*.yml") -> list[dict[str, Any]]:
    """The rules in these files."""
    return [rule for group in groups(pattern) for rule in group["rules"]]
