"""Publishes events: the steps from a handler to the broker.

`outbox` writes each event as a row, in the handler's transaction. After the commit, `handover` passes the events to
`relay` in memory; `relay` finds any others in the table. `message` encodes them, and `sending` waits for the broker's
confirms. `relay` then flags the rows as published. `recovery` sends events again if the broker has lost its data.
"""
