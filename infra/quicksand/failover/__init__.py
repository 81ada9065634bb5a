"""Planned switchovers between Postgres nodes, through Patroni's REST API. Uses only the standard library."""

from quicksand.failover.handover import hand_over
from quicksand.failover.node import FailoverError, Node
from quicksand.failover.switch import switch_over

__all__ = ["FailoverError", "Node", "hand_over", "switch_over"]
