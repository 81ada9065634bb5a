"""The payment engine's side of `quicksand`: the provider's ledger for `verify`, and the operator's commands.

It reads the ledger without the engine's code, and so has none of its bugs.
"""
