"""The operator's commands. They need the tools, which the service's image does not have."""
