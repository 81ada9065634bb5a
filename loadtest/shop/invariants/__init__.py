"""The shop's invariants on orders, money, stock and emails. This module exports the functions that `verify` calls."""

from shop.history.on_disk import store
from shop.invariants.asynchronous import POLLS
from shop.invariants.checks import check, check_live, pending, unfinished
from shop.invariants.closed import conclude

__all__ = ["POLLS", "check", "check_live", "conclude", "pending", "store", "unfinished"]
