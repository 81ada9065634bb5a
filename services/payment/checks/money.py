"""Replaces the engine's checks: loadtest/shop/invariants checks the same, without reading all into memory."""
