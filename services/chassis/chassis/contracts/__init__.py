"""Finds the changes that make an event, an effect or a timer unreadable, as a schema registry does.

These modules compare JSON schemas, and need only the standard library, so the tools can use them on every platform.
"""
