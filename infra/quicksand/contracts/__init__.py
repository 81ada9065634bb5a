"""Stops a change that makes an event, an effect or a timer unreadable, as a schema registry does.

`generate` compares the code with the committed contracts, and `up` with the deployed ones. Only `describing` imports
the services; the other modules work on JSON, on every platform.
"""
