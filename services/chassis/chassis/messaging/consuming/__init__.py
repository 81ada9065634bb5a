"""From the broker to a handler, step by step:

`subscription` receives messages, `delivery` parses their events, and `worker` forms batches. `processing` retries a
batch until it is committed. In that transaction `inbox` drops duplicates, and `handling` calls the handlers.
`suspects` finds an event that kills its process, and `streaks` a fault that fails one event after the other.
"""
