"""Experiments that each measure one design decision of docs/concepts/alternatives.md. The shop needs none."""
