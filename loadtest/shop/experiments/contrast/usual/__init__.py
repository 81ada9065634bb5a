"""The dual-write baseline: three services that commit, then publish. docs/concepts/alternatives.md has the risks."""
