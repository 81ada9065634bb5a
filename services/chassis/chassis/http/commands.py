"""Commands with an idempotency key that arrive together share one transaction, because the commit is the main cost.

This is an optimization: each command gets the result that `run_alone` in `routes.py` would give it.

A command that finds no transaction in flight starts at once. Commands that arrive meanwhile share the next transaction,
which `DutyCycle` delays under load so that more commands can join. A shared transaction has three steps:

1. All keys are claimed in one statement. Two requests with the same key are never in one transaction. If another
   instance is processing a key, only the command with that key waits.
2. The endpoints of all new commands run at the same time, each in the context (log, trace) of its request. Each has
   its own `Changes` (`chassis.data.group`).
3. All their changes are written in one statement, and committed.

A command that is rejected or fails has written nothing, and its key is released; the other commands are committed. A
command continues if its client disconnects. If the whole transaction fails, each request retries its own command.
"""

import asyncio
from collections import deque
from collections.abc import Callable, Coroutine, Mapping, Sequence
from contextvars import Context, copy_context
from typing import Any

from sqlalchemy import Row
from sqlalchemy.exc import DBAPIError
from starlette.responses import Response

from chassis.data import Cause, Changes, Database, consistency
from chassis.data.database import unavailable
from chassis.data.errors import NeedsOwnTransactionError
from chassis.data.group import Group, Member
from chassis.http.admission import Admission
from chassis.http.idempotency import Key, claim_free, release
from chassis.http.problems import LATER, ProblemError
from chassis.runtime import Shared
from chassis.runtime.contexts import in_own_context
from chassis.runtime.pacing import DutyCycle

BATCH = 32  # the most commands in one transaction; more would save little, and hog the event loop
BUSY_SECONDS = 0.05  # the interval between attempts to claim a key that another instance is processing
MAX_BUSY_SECONDS = 5.0  # how long a command waits for such a key; equal to the database's `lock_timeout`
# The timeout of one endpoint. The other commands wait meanwhile, and Postgres ends an idle transaction after 10 s.
ENDPOINT_SECONDS = 5.0

Endpoint = Callable[[Changes], Coroutine[Any, Any, Response]]
Outcome = Response | BaseException


class Command:
    """One request that waits for a shared transaction, and for its `response`."""

    def __init__(self, key: Key, cause: Cause, endpoint: Endpoint) -> None:
        self.key = key
        self.cause = cause
        self.context = copy_context()
        self.response: asyncio.Future[Response] = asyncio.get_running_loop().create_future()
        self._endpoint = endpoint
        self._deadline = asyncio.get_running_loop().time() + MAX_BUSY_SECONDS

    @property
    def is_waiting(self) -> bool:
        """Whether the HTTP request still waits for the response."""
        return not self.response.done()

    def fail_if_expired(self) -> bool:
        """Fail the command with 503 if its key has been in use for too long. Returns whether it has failed."""
        if late := asyncio.get_running_loop().time() > self._deadline:
            self.end(
                ProblemError(503, "another request with this key is still being processed; try again", headers=LATER)
            )
        return late

    async def run(self, changes: Changes, claimed: Row[Any]) -> Response:
        """Call the endpoint, and store its response with its changes."""
        async with asyncio.timeout(ENDPOINT_SECONDS):
            response = await self._endpoint(changes)
        self.key.store(changes, response, claimed)
        return response

    def end(self, outcome: Outcome) -> None:
        """Pass the outcome to the HTTP request, if that request still waits."""
        if not self.is_waiting:
            return
        if isinstance(outcome, Response):
            self.response.set_result(outcome)
        else:
            self.response.set_exception(outcome)


class Commands:
    """Queues the service's commands, and runs them in shared transactions."""

    def __init__(self, shared: Shared) -> None:
        self._shared = shared
        self._waiting: deque[Command] = deque()
        self._alone: set[str] = set()  # the routes whose commands always need a separate transaction
        self.pacing = DutyCycle(BATCH)
        self._working: asyncio.Task[None] | None = None

    async def answer(self, command: Command) -> Response:
        """Run the command, and return its response after the commit. Raises if the command or the transaction fails.

        After `NeedsOwnTransactionError`, the route runs the command alone.
        """
        if command.key.route in self._alone or not self._shared.get(Database).groups_commands:
            raise NeedsOwnTransactionError
        self._add(command)
        try:
            return await command.response
        except NeedsOwnTransactionError as error:
            if error.lasting:
                self._alone.add(command.key.route)
            raise

    def _add(self, command: Command) -> None:
        self._waiting.append(command)
        if self._working is None:
            self._working = asyncio.create_task(self._work(), context=Context())

    async def _work(self) -> None:
        try:
            while self._waiting:
                await self.pacing.wait(full=len(self._waiting) >= BATCH)
                async with self._shared.get(Admission).slots:
                    commands = self._take()
                    work = transact(self._shared.get(Database), commands)
                    # Use the service's startup context, because the transaction runs service code (`Changes.check`).
                    busy = await in_own_context(work, self._shared.new_context())
                self.pacing.end(len(commands))
                for command in busy:
                    if not command.fail_if_expired():
                        asyncio.get_running_loop().call_later(BUSY_SECONDS, self._add, command)
        finally:
            self._working = None

    def _take(self) -> list[Command]:
        """Take the next batch in order of arrival. A second command with the same key waits for the next batch."""
        taken: dict[tuple[str, str, str], Command] = {}
        later: list[Command] = []
        while self._waiting and len(taken) < BATCH:
            command = self._waiting.popleft()
            if command.key.identity in taken:
                later.append(command)
            elif command.is_waiting:
                taken[command.key.identity] = command
        self._waiting.extendleft(reversed(later))
        return [*taken.values()]


async def transact(database: Database, commands: Sequence[Command]) -> list[Command]:
    """Run the commands in one transaction, and deliver their outcomes. Returns the commands whose keys are in use.

    If the transaction fails and the command at fault is unknown, each command is rerun in a separate transaction.
    """
    if not commands:
        return []
    try:
        outcomes = await _commit(database, commands)
    except Exception as error:  # noqa: BLE001  it is passed to each command's request
        if len(commands) > 1 and not unavailable(error):
            return [busy for command in commands for busy in await transact(database, [command])]
        outcomes = dict.fromkeys(commands, error)
    for command, outcome in outcomes.items():
        command.end(outcome)
    return [command for command in commands if command not in outcomes]


async def _commit(database: Database, commands: Sequence[Command]) -> dict[Command, Outcome]:
    """Take the three steps of a shared transaction. A command whose key is in use elsewhere gets no outcome."""
    async with database.command() as transaction:  # commits at the end of the block
        # 1. Claim the keys. A retry gets its stored response, and only the new commands go on.
        claimed = await claim_free(transaction, [command.key for command in commands])
        rows = {command: row for command, row in zip(commands, claimed, strict=True) if row is not None}
        outcomes = {command: _stored(command.key, row) for command, row in rows.items()}
        new = [command for command, stored in outcomes.items() if stored is None]
        # 2. Call their endpoints, each with its own `Changes`.
        async with Group(transaction) as group:
            members = {command: group.join(command.cause) for command in new}
            outcomes |= await _run(members, rows)
            # 3. Write the changes. A rule that was registered with `Changes.check` may still reject a command.
            rejected = await group.write([members[each] for each in new if _succeeded(outcomes[each])])
        outcomes |= {command: rejected[changes] for command, changes in members.items() if changes in rejected}
        if any(map(_succeeded, outcomes.values())):
            failed = [rows[command] for command in new if not _succeeded(outcomes[command])]
            await release(transaction, failed)  # their keys may be used again
        else:
            await transaction.rollback()
    for outcome in outcomes.values():
        if isinstance(outcome, Response):
            outcome.headers[consistency.HEADER] = database.token(transaction)
    return {command: outcome for command, outcome in outcomes.items() if outcome is not None}


def _stored(key: Key, claimed: Row[Any]) -> Outcome | None:
    """Return the key's stored response, the error for a reused key, or `None` for a new key."""
    try:
        return key.answer(claimed)
    except ProblemError as error:
        return error


async def _run(members: Mapping[Command, Member], rows: Mapping[Command, Row[Any]]) -> dict[Command, Outcome]:
    """Call the endpoints of these commands. A database error is raised, because it has aborted the transaction."""
    tasks = [asyncio.create_task(each.run(members[each], rows[each]), context=each.context) for each in members]
    outcomes = dict(zip(members, await asyncio.gather(*tasks, return_exceptions=True), strict=True))
    for outcome in outcomes.values():
        if isinstance(outcome, DBAPIError):
            raise outcome
    for command, changes in members.items():
        if changes.needs_own_transaction:  # even if the endpoint has caught that error
            outcomes[command] = changes.needs_own_transaction
    return outcomes


def _succeeded(outcome: Outcome | None) -> bool:
    return isinstance(outcome, Response)
