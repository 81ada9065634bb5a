"""The provider's ledger for `verify` and `reconcile`. It shares no code with the service, and so none of its bugs."""
