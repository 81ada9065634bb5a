"""The shop's commands for an operator."""
