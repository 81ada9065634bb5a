"""Attacks on the messaging core, each followed by `verify`: docs/verify.md."""
