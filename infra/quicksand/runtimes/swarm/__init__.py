"""The Docker Swarm runtime, which runs the stack on three hosts. See docs/how-to/docker-swarm.md."""

from quicksand.runtimes.swarm.stack import SwarmStack

__all__ = ["SwarmStack"]
