"""Updates the `partitions` table in each service's database. A service consumes one queue for each row."""

from quicksand.base.services import HOSTED
from quicksand.stack.stack import Stack

ADD = """
    INSERT INTO partitions (number, active) SELECT number, false FROM generate_series(0, {last}) AS number
    ON CONFLICT DO NOTHING
"""
COUNT = '\\connect "{}"\nSELECT count(*) FROM partitions;\n'
USE = "UPDATE partitions SET active = number <= {last}"


def add(stack: Stack, count: int) -> None:
    """Make all services consume at least `count` partitions. Raises `StackError`."""
    for service in HOSTED.values():
        stack.sql(ADD.format(last=count - 1), service.database)


def use(stack: Stack, count: int) -> None:
    """Route new subjects (aggregate ids) to the first `count` partitions. Raises `StackError`."""
    for service in HOSTED.values():
        stack.sql(USE.format(last=count - 1), service.database)


def equalize(stack: Stack) -> None:
    """Raise each service's partition count to the highest, which a new service may lack. Raises `StackError`."""
    script = "".join(COUNT.format(service.database) for service in HOSTED.values())
    counts = {*map(int, stack.execute("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-f", "-", stdin=script).split())}
    if len(counts) > 1:
        add(stack, max(counts))
