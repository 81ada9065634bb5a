"""Generates the API reference from the docstrings: `contents` selects the names, and `markdown` renders them."""
