"""Runs the suites of tests/suites.toml, and generates the files that list them."""
