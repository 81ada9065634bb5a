"""Publishes events: `outbox` writes them as rows, `relay` sends them to the broker, and `message` encodes them."""
