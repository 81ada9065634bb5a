"""The changes to the service's tables. An applied migration is never edited."""
