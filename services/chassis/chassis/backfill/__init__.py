"""Backfills a subscriber: runs its handlers on the events in its publishers' outboxes, while its consumers pause.

`history` reads the events, `survey` compares them with the inbox, `rebuild` has what only a rebuild needs, and `job`
has the steps. The inbox is the only record of progress, so a repeated command continues where the last one stopped.
"""
