"""What could not be handled: `parking` keeps it in the database, and `replaying` lists, replays or drops it.

`retries` handles failed events again without a person, in the sequence that `schedule` chooses.
"""
