"""Compares Quicksand with two smaller implementations of the same saga, on the same servers.

`usual` holds the baseline with a dual write, and docs/minimal the minimal saga. The other modules start them, kill them
and count the outcomes. See docs/concepts/alternatives.md.
"""
