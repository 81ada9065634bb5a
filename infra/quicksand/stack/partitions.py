"""The table `partitions` of each service's database: a service consumes the queues of its rows."""

from quicksand.base.services import HOSTED
from quicksand.stack.stack import Stack

ADD = """
    INSERT INTO partitions (number, active) SELECT number, false FROM generate_series(0, {last}) AS number
    ON CONFLICT DO NOTHING
"""
USE = "UPDATE partitions SET active = number <= {last}"


def add(stack: Stack, count: int) -> None:
    """Let all services consume so many partitions at least. Raises `StackError`."""
    for service in HOSTED.values():
        stack.sql(ADD.format(last=count - 1), service.database)


def use(stack: Stack, count: int) -> None:
    """Let new subjects use the first `count` partitions. Raises `StackError`."""
    for service in HOSTED.values():
        stack.sql(USE.format(last=count - 1), service.database)


def level(stack: Stack) -> None:
    """Let a new service consume the partitions that were added before it. Raises `StackError`."""
    counts = {int(stack.sql("SELECT count(*) FROM partitions", service.database)) for service in HOSTED.values()}
    if len(counts) > 1:
        add(stack, max(counts))
