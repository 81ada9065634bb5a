"""The commands for a user's project: `init`, `upgrade`, `lock` and `test`. See docs/tutorials/new-project.md."""
