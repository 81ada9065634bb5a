"""The service of these programs."""
