"""What could not be handled: `parking` keeps it in the database, and `replaying` lists, replays or drops it.

`recovery` replays by itself what a systemic fault has left there.
"""
