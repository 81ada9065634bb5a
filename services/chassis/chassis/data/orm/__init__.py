"""Loads and writes the rows of models. Begin with `unit_of_work`."""
