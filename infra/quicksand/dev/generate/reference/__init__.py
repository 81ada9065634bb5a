"""Generates the pages of docs/reference that list every command, setting, crash point and metric."""
