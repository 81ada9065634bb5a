"""Attacks on the messaging core, each followed by `verify`: docs/reference/fault-suite.md."""
