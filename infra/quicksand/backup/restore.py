"""A restore: into the databases of a new stack beside, or in the place of the live ones."""

import json
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from datetime import datetime

from quicksand.backup.nodes import ask, shown, survey
from quicksand.services import SERVICES
from quicksand.stack import Report, Stack, StackError
from quicksand.topology.files import is_marker
from quicksand.verify.broker import declared

# What a subscriber handled after the moment is in no queue any more, and no longer in its inbox. So the relay publishes
# it again. Events from before the subscriber's first migration were never meant for it.
UNPUBLISH = r"""
SELECT count(*) = 2 AS both FROM pg_database WHERE datname IN ('{ours}', '{theirs}') \gset
\if :both
    \connect {theirs}
    SELECT min(applied_at) AS since FROM applied_migrations \gset
    \connect {ours}
    CREATE TEMPORARY TABLE handled (id uuid);
    \copy handled FROM PROGRAM 'psql -XAt -d {theirs} -c "COPY (SELECT id FROM inbox UNION ALL SELECT id FROM parked) TO STDOUT"'
    ANALYZE handled;
    UPDATE outbox SET published_at = NULL
    WHERE type = ANY('{{{types}}}') AND published_at IS NOT NULL AND created_at >= :'since'
      AND NOT EXISTS (SELECT FROM handled WHERE handled.id = outbox.id);
    \connect postgres
\endif
"""  # noqa: E501  psql's \copy is one line
# Otherwise the relay would take a new stack's broker for one that has lost its data, and republish everything.
FORGET_MARKER = r"""
SELECT count(*) = 1 AS found FROM pg_database WHERE datname = '{ours}' \gset
\if :found
    \connect {ours}
    DELETE FROM idempotency WHERE route = 'relay';
    \connect postgres
\endif
"""


def beside(stack: Stack, copy: Stack, moment: datetime | None, report: Report) -> None:
    """Start the databases of `copy`, a new stack, as those of `stack` were at this moment. `stack` goes on."""
    if copy.exists:
        raise StackError(
            f"there is a stack '{copy.name}': choose another name with --into, or delete it: make down"
            f" STACK={copy.name} VOLUMES=1"
        )
    node = _recover(stack, moment, report)
    report(f"starting the databases of '{copy.name}'")
    with subprocess.Popen(stack.archive(node, "export"), stdout=subprocess.PIPE) as export:  # noqa: S603  no shell
        assert export.stdout is not None
        copy.up_from(export.stdout)


def in_place(stack: Stack, moment: datetime | None, report: Report) -> None:
    """Close the shop, put the databases back to this moment, and open it again.

    If the backup cannot be recovered, the shop opens as it was. After a later failure it stays closed.
    """
    survey(stack).base(moment)  # refused before anything is closed
    for node in stack.postgres_nodes:
        ask(stack, node, "show")  # one that is away now would come back with the future
    report("stopping the services")
    with ExitStack() as undoing:
        undoing.callback(reopen := stack.close())
        node = _recover(stack, moment, report)
        undoing.pop_all()
    try:
        _swap(stack, node, report)
        report("emptying the queues and the cache, which are of the time after")
        _forget(stack)
    except (StackError, KeyboardInterrupt) as error:
        raise StackError(
            f"the restore has not ended ({error or 'interrupted'}): start the Postgres nodes that make status shows as"
            " stopped, and repeat it; then: make up"
        ) from None
    report("starting the services")
    reopen()


def _recover(stack: Stack, moment: datetime | None, report: Report) -> str:
    """Returns the node that has the recovered cluster."""
    found = survey(stack)
    base = found.base(moment)
    if found.leader:
        try:
            ask(stack, found.leader, "flush")
        except StackError as error:  # the moment may lie before what is missing
            report(f"warning: the newest log could not be archived: {error}")
    report(f"recovering on {base.node}, from the backup of {shown(base.ended)}")
    asked = {
        "backup": base.row,
        "moment": moment.isoformat(" ") if moment else "",
        "timelines": found.timelines(base, moment),
        "newest": found.newest_timeline,
        "script": "".join(_unpublishing()),
    }
    ask(stack, base.node, "recover", json.dumps(asked))
    return base.node


def _unpublishing() -> Iterator[str]:
    yield from (FORGET_MARKER.format(ours=service.database) for service in SERVICES.values())
    for publisher, listeners in declared().items():
        for subscriber, service in SERVICES.items():
            if types := sorted(type_ for type_, names in listeners.items() if subscriber in names):
                ours = SERVICES[publisher].database
                yield UNPUBLISH.format(ours=ours, theirs=service.database, types=",".join(types))


def _swap(stack: Stack, first: str, report: Report) -> None:
    """Each node puts its cluster aside when it starts. The first makes a new one of `restored`, the others copy it."""
    others, leader = [node for node in stack.postgres_nodes if node != first], survey(stack).leader
    for node in sorted(stack.postgres_nodes, key=leader.__eq__):  # the leader last: nobody else begins a timeline
        ask(stack, node, "succeed" if node == first else "retire")
        stack.stop_node(node)
    for node in (first, *others):
        report(f"starting {node}")
        stack.start_node(node)


def _forget(stack: Stack) -> None:
    for vhost in (service.vhost for service in SERVICES.values()):
        rows = stack.control("rabbitmq", "list_queues", "--vhost", vhost, "--formatter", "json", "name", "messages")
        for row in json.loads(rows):
            if row["messages"] != 0 and not is_marker(row["name"]):
                stack.control("rabbitmq", "purge_queue", "--vhost", vhost, row["name"])
    with suppress(StackError):  # one that does not run comes back empty
        stack.control("redis", "FLUSHALL")
