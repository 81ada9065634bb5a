"""Measurements that answer one question about the design each: docs/alternatives.md. The shop needs none of them."""
