"""Partitions: `partitioning` chooses a subject's partition, and `sharing` assigns partitions to instances."""
