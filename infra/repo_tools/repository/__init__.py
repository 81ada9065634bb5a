"""Generators for Quicksand's own repository, which `make generate` runs after `quicksand generate`."""
