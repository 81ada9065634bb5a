"""The shop on servers that behave as managed ones do."""
