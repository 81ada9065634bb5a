"""Generators for Quicksand's own repository, which `make generate` runs after `quicksand generate`.

No project uses them, and no other package of the tools imports them.
"""
