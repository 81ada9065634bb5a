"""The production checklist, under Compose."""
