"""The scenarios that the tools run against your services: the load script, the demo, and `explore`'s actions."""
