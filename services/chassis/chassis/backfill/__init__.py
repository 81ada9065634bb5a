"""Backfills a subscriber: runs its handlers on the events in its publishers' outboxes, while its consumers pause.

`job` runs the steps, `history` reads the events, `survey` compares them with the inbox, and `rebuild` refills a read
model. The inbox is the only record of progress, so a repeated command resumes where the last one stopped.
"""
