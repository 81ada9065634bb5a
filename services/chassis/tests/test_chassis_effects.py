"""Asking for a call: in the transaction or not at all, one at a time per order, superseded, given up in time."""

import json
from dataclasses import replace

import pytest
from chassis_kit import Sql, Thing, make

from chassis.data import Cause, Changes, Database
from chassis.data.ids import uuid7
from chassis.effects import Attempt, Effect, request
from chassis.effects.leases import lease, release
from chassis.effects.requests import HandOver, Requests


class Charge(Effect, kind="charge"):
    """An effect that is given up some time."""

    amount: int = 1


class Void(Effect, kind="void"):
    """An effect that is not."""


class Send(Effect, kind="send"):
    """An effect that is ordered by a key."""

    ordering_key: str | None


KINDS = (Charge.kind, Void.kind, Send.kind)


@pytest.fixture
def room(database: Database) -> list[int]:
    """How many calls the runner of this process could start now: the one element."""
    room = [10]
    database.shared[HandOver] = HandOver(lambda _: room[0], 10, {Charge.kind: 30, Void.kind: None})
    return room


async def ask(
    database: Database, *effects: Effect, thing: Thing | None = None, supersedes: type[Effect] | None = None
) -> Thing:
    """One transaction that asks for these effects, the last of which may end an earlier kind."""
    async with database.transaction("consumer") as transaction:
        thing = thing or make(transaction)
        for effect in effects:
            request(transaction, thing, effect, supersedes=supersedes if effect == effects[-1] else None)
    return thing


async def take(database: Database, room: int = 10, lease_seconds: float = 10) -> list[Attempt]:
    async with database.transaction("lease") as transaction:
        return list(await lease(transaction, KINDS, room, lease_seconds))


def read(attempt: Attempt) -> Charge:
    """The effect that is attempted."""
    return Charge.model_validate_json(attempt.payload)


def take_over(database: Database) -> list[Attempt]:
    """What is handed over in memory from now on."""
    handed_over: list[Attempt] = []

    def listen(changes: Changes) -> None:
        handed_over.extend(changes.state(Requests).leased)

    database.listeners.append(listen)
    return handed_over


async def test_an_effect_of_a_rolled_back_transaction_does_not_exist(database: Database, sql: Sql) -> None:
    with pytest.raises(LookupError):
        async with database.transaction("consumer") as transaction:
            request(transaction, make(transaction), Charge())
            raise LookupError
    assert await sql.fetchval("SELECT count(*) FROM effects") == 0


async def test_an_effect_carries_what_caused_it(database: Database) -> None:
    cause = Cause(uuid7(), uuid7(), 3)
    async with database.transaction("consumer", cause) as transaction:
        thing = make(transaction, partition=3)
        request(transaction, thing, Charge(amount=7))
    (attempt,) = await take(database)
    assert attempt.cause == cause
    assert (attempt.kind, attempt.subject, attempt.aggregate_id) == (Charge.kind, thing.id, thing.id)
    assert (read(attempt), attempt.number, attempt.expired) == (Charge(amount=7), 1, False)


async def test_without_a_runner_nothing_is_leased(database: Database, sql: Sql) -> None:
    await ask(database, Charge())
    assert await sql.fetchrow("SELECT attempt, leased_until FROM effects") == (0, None)


async def test_a_runner_with_room_gets_the_effect_leased_with_the_commit(
    database: Database, sql: Sql, room: list[int]
) -> None:
    handed_over = take_over(database)
    await ask(database, Charge())
    assert [attempt.number for attempt in handed_over] == [1]
    assert await sql.fetchval("SELECT attempt FROM effects WHERE leased_until > now() + interval '8 s'") == 1
    assert await take(database) == []


async def test_a_runner_without_room_gets_nothing(database: Database, sql: Sql, room: list[int]) -> None:
    room[0] = 0
    await ask(database, Charge())
    assert await sql.fetchval("SELECT leased_until FROM effects") is None
    assert len(await take(database)) == 1


async def test_what_is_handed_over_is_what_a_poll_would_find(database: Database, sql: Sql, room: list[int]) -> None:
    handed_over = take_over(database)
    await ask(database, Charge())
    await sql.execute("UPDATE effects SET leased_until = NULL, attempt = 0")
    (leased,), (given,) = await take(database), handed_over
    assert replace(leased, payload="") == replace(given, payload="")
    assert read(leased) == read(given)


async def test_two_polls_at_once_never_get_the_same_effect(database: Database) -> None:
    for _ in range(6):
        await ask(database, Charge())
    async with database.transaction("lease") as one, database.transaction("lease") as other:
        first = {effect.id for effect in await lease(one, KINDS, 4, 10)}
        second = {effect.id for effect in await lease(other, KINDS, 4, 10)}
    assert len(first) == 4
    assert len(second) == 2
    assert not first & second


async def test_a_lease_that_ran_out_is_leased_as_the_next_attempt(database: Database, sql: Sql) -> None:
    await ask(database, Charge())
    (first,) = await take(database)
    assert await take(database) == []
    await sql.execute("UPDATE effects SET leased_until = now() - interval '1 ms'")
    (second,) = await take(database)
    assert (first.id, first.number, second.number) == (second.id, 1, 2)


async def test_effects_of_one_order_are_leased_one_at_a_time_in_the_order_asked_for(
    database: Database, sql: Sql
) -> None:
    thing = await ask(database, Charge())
    await ask(database, Void(), thing=thing)
    assert [effect.kind for effect in await take(database)] == [Charge.kind]
    assert await take(database) == []
    await sql.execute("UPDATE effects SET done_at = now() WHERE kind = 'charge'")
    assert [effect.kind for effect in await take(database)] == [Void.kind]


async def test_an_effect_with_an_ordering_key_waits_only_for_those_with_the_same_key_or_none(
    database: Database, sql: Sql
) -> None:
    keys = ["ann", "bob", "ann", None, "eve"]
    await ask(database, *(Send(ordering_key=key) for key in keys), Void())
    rounds = []
    while leased := await take(database):
        rounds.append({json.loads(each.payload).get("ordering_key", each.kind) for each in leased})
        await sql.execute("UPDATE effects SET done_at = now() WHERE leased_until IS NOT NULL")
    assert rounds == [{"ann", "bob"}, {"ann"}, {None}, {"eve"}, {"void"}]


async def test_a_second_effect_of_an_order_is_not_handed_over_while_the_first_is_open(
    database: Database, sql: Sql, room: list[int]
) -> None:
    thing = await ask(database, Charge())
    await ask(database, Void(), thing=thing)
    assert await sql.fetchval("SELECT leased_until FROM effects WHERE kind = 'void'") is None


async def test_of_two_effects_of_one_order_asked_for_at_once_one_is_handed_over(
    database: Database, sql: Sql, room: list[int]
) -> None:
    await ask(database, Charge(), Void())
    leases = await sql.fetch("SELECT kind FROM effects WHERE leased_until IS NOT NULL")
    assert [row["kind"] for row in leases] == [Charge.kind]


async def test_a_superseding_effect_ends_the_unfinished_one_and_runs_at_once(
    database: Database, sql: Sql, room: list[int]
) -> None:
    thing = await ask(database, Charge())
    await ask(database, Void(), thing=thing, supersedes=Charge)
    assert await sql.fetchrow("SELECT outcome, done_at IS NOT NULL FROM effects WHERE kind = 'charge'") == (
        "superseded",
        True,
    )
    assert await sql.fetchval("SELECT leased_until IS NOT NULL FROM effects WHERE kind = 'void'")


async def test_an_effect_superseded_by_the_same_transaction_is_never_performed(
    database: Database, sql: Sql, room: list[int]
) -> None:
    await ask(database, Charge(), Void(), supersedes=Charge)
    open_ = await sql.fetch("SELECT kind FROM effects WHERE done_at IS NULL")
    assert [row["kind"] for row in open_] == [Void.kind]


async def test_what_is_asked_for_after_the_superseding_effect_stays(database: Database, sql: Sql) -> None:
    async with database.transaction("consumer") as transaction:
        thing = make(transaction)
        request(transaction, thing, Charge())
        request(transaction, thing, Charge(), supersedes=Charge)
        request(transaction, thing, Void(), supersedes=Charge)
        request(transaction, thing, Charge())
    open_ = await sql.fetch("SELECT kind FROM effects WHERE done_at IS NULL ORDER BY id")
    assert [row["kind"] for row in open_] == [Void.kind, Charge.kind]


async def test_superseding_leaves_other_orders_and_finished_effects_alone(
    database: Database, sql: Sql, room: list[int]
) -> None:
    thing = await ask(database, Charge())
    await sql.execute("UPDATE effects SET done_at = now(), outcome = 'done'")
    await ask(database, Charge())
    await ask(database, Void(), thing=thing, supersedes=Charge)
    assert await sql.fetchval("SELECT count(*) FROM effects WHERE outcome = 'superseded'") == 0


async def test_an_effect_past_its_deadline_is_leased_as_expired(database: Database, sql: Sql, room: list[int]) -> None:
    room[0] = 0
    await ask(database, Charge())
    await ask(database, Void())
    assert await sql.fetchval("SELECT give_up_at - created_at FROM effects WHERE kind = 'charge'") is not None
    assert await sql.fetchval("SELECT give_up_at FROM effects WHERE kind = 'void'") is None
    await sql.execute("UPDATE effects SET give_up_at = now() - interval '1 ms' WHERE give_up_at IS NOT NULL")
    assert {effect.kind: effect.expired for effect in await take(database)} == {Charge.kind: True, Void.kind: False}


async def test_requests_of_two_hooks_are_written_once_each(database: Database, sql: Sql) -> None:
    async with database.transaction("consumer") as transaction:
        thing = make(transaction)
        request(transaction, thing, Charge())
        await transaction.prepare()
        request(transaction, thing, Void())
    assert await sql.fetchval("SELECT count(*) FROM effects") == 2


async def test_a_lease_that_was_given_back_is_not_taken_from_whoever_has_it_next(database: Database, sql: Sql) -> None:
    await ask(database, Charge())
    (first,) = await take(database)
    async with database.transaction("effects") as transaction:
        await release(transaction, [first], untried=True)
    (second,) = await take(database)
    assert (second.number, second.tries) == (2, 1)
    async with database.transaction("effects") as transaction:  # its reply was lost: written again
        await release(transaction, [first], untried=True)
    assert await sql.fetchval("SELECT leased_until FROM effects") is not None


async def test_effects_of_an_order_are_in_the_order_of_asking_whatever_the_clocks_say(
    database: Database, sql: Sql, monkeypatch: pytest.MonkeyPatch
) -> None:
    ids = iter(sorted((uuid7(), uuid7()), reverse=True))  # the second is asked for where the clock is slow
    thing = await ask(database)
    for effect in (Charge(), Void()):
        monkeypatch.setattr("chassis.data.ids.Lineage.next", lambda *_: next(ids))
        await ask(database, effect, thing=thing)
    (attempt,) = await take(database)
    assert attempt.kind == Charge.kind
