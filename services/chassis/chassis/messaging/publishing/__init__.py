"""From a commit to the broker: `outbox` writes events as rows, `relay` publishes them, `message` encodes them."""
