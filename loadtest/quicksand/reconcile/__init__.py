"""After a restore the provider, the mail server and the clients know more than the databases: docs/backups.md.

`witnesses` reads what they know, `cases` compares that with an order, `search` does so for all of them, and
`python -m quicksand.reconcile` acts on it.
"""
