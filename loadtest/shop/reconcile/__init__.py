"""Reconciles the databases with the provider, the mail server and the clients after a restore.

`witnesses` reads the external records, `cases` compares them with an order, `search` does so for all orders, and
`quicksand reconcile` makes the repairs. The payment service's `payment_ops` reads and refunds the charges. See
docs/how-to/backups.md.
"""
