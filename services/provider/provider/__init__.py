"""A simulated card-payment provider, with an HTTP API, a durable ledger and fault injection."""
