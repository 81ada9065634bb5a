"""Handing the lead over from one Postgres node to another, through Patroni's REST API. Needs nothing but Python."""

from quicksand.failover.handover import hand_over
from quicksand.failover.node import FailoverError, Node
from quicksand.failover.switch import switch_over

__all__ = ["FailoverError", "Node", "hand_over", "switch_over"]
