"""After a restore the provider, the mail server and the clients know more than the databases: docs/how-to/backups.md.

`witnesses` reads what they know, `cases` compares that with an order, `search` does so for all of them, and
`quicksand reconcile` acts on it. The package `payment_ops`, beside the payment service, reads and refunds the charges.
"""
