"""Compares a two-phase commit over two databases with a saga. See docs/concepts/alternatives.md."""
