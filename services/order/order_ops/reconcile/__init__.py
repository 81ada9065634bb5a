"""Extends the payment engine's `reconcile`: the orders say what is due, and emails and clients are witnesses, too.

`witnesses` reads the external records, `cases` compares them with an order, and `search` does so for all orders.
`quicksand_payment_ops.reconcile` makes the refunds. See docs/how-to/backups.md.
"""
