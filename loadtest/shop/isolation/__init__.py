"""Measures how one bad event, row or customer affects healthy orders. See docs/concepts/fault-isolation.md."""
