"""Consumes events: the steps from the broker to a handler.

`subscription` receives messages, `delivery` parses their events, and `worker` forms batches. `processing` commits a
batch, and sets aside the events that fail. In that transaction `inbox` drops duplicates, and `handling` calls the
handlers. `suspects` finds an event that kills its process.
"""
