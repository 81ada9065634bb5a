"""Incidents that no drill plays: an alert and `doctor` name each, and its runbook repairs it."""
