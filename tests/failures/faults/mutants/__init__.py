"""The services with a promise broken: put over them from outside, nothing of it is in their own code."""
