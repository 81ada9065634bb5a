"""Stops a change that breaks the rules of `chassis.contracts`.

`generate` compares the code with the committed contracts, and `up` with the deployed ones. Only `describing` imports
the services; the other modules work on JSON, on every platform.
"""
