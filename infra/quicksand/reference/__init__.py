"""`docs/reference.md`: every command, setting, crash point and metric, from where each is declared."""
