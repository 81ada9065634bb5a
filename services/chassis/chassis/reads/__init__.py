"""Read replicas, with read-your-writes consistency.

See docs/concepts/consistency.md.
"""

from chassis.reads.replica import ReplicaReads

__all__ = ["ReplicaReads"]
