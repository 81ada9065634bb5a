"""Dead letters: `parking` stores unhandled events in the database, and `replaying` lists, replays or drops them.

`retries` handles failed events again automatically, in the order that `schedule` chooses.
"""
