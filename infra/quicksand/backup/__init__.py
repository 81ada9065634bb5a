"""`quicksand backup` and `quicksand restore`: docs/backups.md. `quicksand.archive` works on the nodes."""
