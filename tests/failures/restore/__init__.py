"""Backups and restores, on a stack of their own: `make test-restore`."""
