"""`quicksand generate`: the generators of all files that are derived from the project's declarations."""
