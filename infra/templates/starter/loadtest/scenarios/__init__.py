"""What the tools play against your services: the load script, the demo, and the actions of `explore`."""
