"""Shared basics that need no running stack: paths, the project's declarations, ports, secrets and file parsers."""
