"""The three services as they are usually written: commit, then publish. docs/alternatives.md has the risks."""
