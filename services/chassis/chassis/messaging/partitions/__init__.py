"""Which partition an event goes to (`partitioning`), and which instance consumes it (`sharing`, `ownership`)."""
