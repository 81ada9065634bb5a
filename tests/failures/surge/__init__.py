"""A surge against a stack of its own."""
