"""The container `tools`, for machines that have Docker and nothing else. `report`, `parked` and `outbox` are here."""
