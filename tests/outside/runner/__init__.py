"""Runs the suites of tests/suites.toml."""

from pathlib import Path

ROOT = Path(__file__).parents[3]  # not `CHECKOUT`: the runner's own tests copy it into a small repository
