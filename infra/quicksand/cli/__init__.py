"""The command `quicksand`: docs/reference.md lists its commands.

`commands.toml` lists the subcommands. Each is a module that has its own options, and that `python -m` runs, too.
This package needs the standard library only, because it makes the environment that those modules run in.
"""
