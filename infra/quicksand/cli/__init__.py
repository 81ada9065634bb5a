"""The command `quicksand`: docs/reference/commands.md lists its commands.

`commands.toml` lists the subcommands, and a project adds its own. Each is a module that parses its own options.
This package uses only the standard library, because it creates the environment in which those modules run.
"""
