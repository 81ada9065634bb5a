"""A mark follows its field: after `complete` the value is nowhere, or `generate` has stopped the project."""

import json
import re
from ast import literal_eval
from dataclasses import dataclass, replace
from pathlib import Path

import asyncpg
import chassis_erasures
import pytest
from chassis_erasures import deliver, erase, module_of, resume, site_at
from hypothesis import Phase, example, given, settings
from hypothesis import strategies as st
from prometheus_client import REGISTRY
from sqlalchemy import text

from chassis.contracts.snapshot import Snapshot
from chassis.data.driver.catalog import CATALOG
from chassis.data.ids import uuid7
from chassis.personal import ERASED, KeepsPersonalData
from chassis.reads.caches import CacheLifetimes
from chassis.runtime import Shared
from quicksand.base.errors import StackError
from quicksand.dev.generate import erasures

ANN, BOB = "555-0100", "555-0199"
UNSHRUNK = settings(deadline=None, database=None, phases=[Phase.explicit, Phase.generate])  # shrinking takes minutes
EVENT = """
class Contact(BaseModel, serialize_by_alias=True, validate_by_name=True):
    {field}

class Booked(Event, {bases} type="ride.booked.v1"):
    {contact}
"""
RIDE = """
class Ride(Aggregate):
    __tablename__ = "rides"
    rider: Mapped[str]
    driver: Mapped[str | None]
    {column}

REPORTS = {{"fares": (erasure_report("fare"),)}}
consumer = Consumer(Contract("ride", "rides", (Booked, ErasureRequested), REPORTS, owners={{"fares": "fare"}}), Ride)
erasures = ErasureCoordinator(consumer, {arguments})

def book(changes, id_, rider, value):
    ride = changes.create(Ride(id=id_, partition=0, rider=rider, driver="cem"))
    ride.{name} = value
    emit(changes, ride, Booked(subject=id_, {name}=value, contact=Contact({name}=value)))
"""
FARE = """
class Fare(Aggregate):
    __tablename__ = "fares"
    driver: Mapped[str] = mapped_column(default="cem")
    {column}

EVENTS = {{"rides": (Booked, ErasureRequested)}}
consumer = Consumer(Contract("fare", "fares", (erasure_report("fare"),), EVENTS, owners={{"rides": "ride"}}), Fare)
erasures = ErasureParticipant(consumer, subjects=[Fare.id], {arguments})

@consumer.on(Booked)
async def add(event, changes):
    changes.create(Fare(id=event.subject, partition=0)).{name} = getattr(event, "contact", event).{name}
"""
DRIVERS = """
class Booked(Event, type="ride.booked.v1"):
    phone: str

class Fare(Aggregate):
    __tablename__ = "fares"
    driver: Mapped[str]

EVENTS = {"rides": (Booked, ErasureRequested)}
consumer = Consumer(Contract("fare", "fares", (erasure_report("fare"),), EVENTS, owners={"rides": "ride"}), Fare)
erasures = ErasureParticipant(consumer, users=[Fare.driver])

@consumer.on(Booked)
async def assign(event, changes):
    fare = await changes.locked(Fare, event.subject) or changes.create(Fare(id=event.subject, partition=0))
    fare.driver = event.phone
"""
RECEIPTS = """
from chassis.data import uuid7

class Booked(Event, type="ride.booked.v1"):
    phone: str

class Billed(Event, type="fare.billed.v1"):
    phone: str

class Fare(Aggregate):
    __tablename__ = "fares"
    ride: Mapped[UUID]
    phone: Mapped[str]

PUBLISHED, EVENTS = (Billed, erasure_report("fare")), {"rides": (Booked, ErasureRequested)}
consumer = Consumer(Contract("fare", "fares", PUBLISHED, EVENTS, owners={"rides": "ride"}), Fare)
erasures = ErasureParticipant(consumer, subjects=[Fare.ride])

@consumer.on(Booked)
async def add(event, changes):
    fare = changes.create(Fare(id=uuid7(), partition=0, ride=event.subject, phone=event.phone))
    emit(changes, fare, Billed.of(fare))
"""


@dataclass(frozen=True)
class Side:
    """How one service has the value: `name` is that of its attribute and of its event's field."""

    name: str = "phone"
    column: str | None = "phone"
    marked: bool = False
    arguments: str = ""


@dataclass(frozen=True)
class Project:
    """`key` is the value's name in JSON. The `shape` "path" is a nested field that is read with `AliasPath`."""

    ride: Side = Side(marked=True)
    fare: Side = Side()
    key: str = "phone"
    shape: str = "flat"
    users: str = "Ride.rider"

    def code(self):
        alias = f"alias={self.key!r}"
        read = f"validation_alias=AliasPath('contact', {self.key!r})" if self.shape == "path" else alias
        ride = replace(self.ride, arguments=f"users=[{self.users}], {self.ride.arguments}")
        return [
            self._module(RIDE, ride, alias, nested=self.shape != "flat"),
            self._module(FARE, self.fare, read, nested=self.shape == "nested"),
        ]

    def _module(self, template, side, alias, *, nested):
        info = "personal()" if side.marked else "{}"
        column = f"{side.name}: Mapped[str | None] = mapped_column({side.column!r}, info={info})"
        source = (EVENT + template).format(
            field=f"{side.name}: str = Field({'' if alias == f'alias={side.name!r}' else alias})",
            bases="" if nested else "Contact,",
            contact="contact: Contact" if nested else "pass",
            column=column if side.column else "",
            name=side.name,
            arguments=side.arguments,
        )
        return module_of(source)


def generate(code, *earlier):
    contracts = [each.consumer.contract for each in code]
    defined = {each.consumer.contract.service: vars(each).values() for each in code}
    personal, _ = erasures.check(contracts, defined, earlier)
    return Snapshot.parse(Snapshot(personal=personal).dump())


@pytest.fixture(scope="module")
async def sites(database_address, create_database):
    async with (
        site_at(await create_database(database_address, "test_marks_ride")) as ride,
        site_at(await create_database(database_address, "test_marks_fare")) as fare,
    ):
        yield ride, fare


async def deploy(sites, code):
    """Ann and Bob each book a ride."""
    for site, module in zip(sites, code, strict=True):
        await site.install(module)
    async with sites[0].database.transaction("test") as transaction:
        for rider, phone in (("ann", ANN), ("bob", BOB)):
            code[0].book(transaction, uuid7(), rider, phone)
    await deliver(*sites)


async def track(sites):
    """Do what the start of both services does."""
    (shared := Shared()).put(sites[0].database)
    sites[0].code.erasures.join(shared)
    await sites[0].code.erasures.open()
    for prepare in sites[1].code.consumer.preparations:
        await prepare(sites[1].database)


async def places(sites, value):
    return {place for site in sites for place in await site.places(value)}


names = st.sampled_from(["phone", "tel", "mobile", "Phone", "number"])
sides = st.builds(Side, names, st.none() | names, st.booleans())
projects = st.builds(Project, sides, sides, names, st.sampled_from(["flat", "nested", "path"]))
marked = projects.filter(lambda project: any(side.marked and side.column for side in (project.ride, project.fare)))


def accepted(project, *earlier):
    """The code and its contracts, after doing what each error of `generate` says."""
    also = {"ride": [], "fare": []}
    for _ in range(8):
        try:
            return (code := project.code()), generate(code, *earlier)
        except StackError as error:
            service, _, message = str(error).partition(": ")
        side = getattr(project, service)
        if lost := re.search(r"add (\[.*\]) to the erasure's `also`", message):
            also[service] += literal_eval(lost[1])
            side = replace(side, arguments=f"also={also[service]}")
        else:
            assert "may be a copy of personal data: mark it" in message
            side = replace(side, marked=True)
        project = replace(project, **{service: side})
    raise AssertionError(f"the advice does not help: {message}")


async def erased_after_a_change(sites, first, second):
    code, contracts = accepted(first)
    await deploy(sites, code)
    stored = await places(sites, ANN)
    assert stored == {"outbox", *(["rides"] if first.ride.column else []), *(["fares"] if first.fare.column else [])}
    if second:
        sites[0].code, sites[1].code = accepted(second, contracts)[0]
        for site, table, side in zip(sites, ("rides", "fares"), (second.ride, second.fare), strict=True):
            if side.column:
                await site.sql.execute(f'ALTER TABLE {table} ADD IF NOT EXISTS "{side.column}" text')

    erasure = await erase("ann", *sites)

    assert (erasure.status, erasure.waiting_for, erasure.found) == ("complete", [], True)
    assert (await places(sites, ANN), await places(sites, BOB)) == (set(), stored)


@settings(UNSHRUNK, max_examples=6, derandomize=True)
@given(marked, st.none() | projects)
@example(Project(Side(column="tel", marked=True)), None)
@example(Project(key="Phone"), None)
@example(Project(Side(column=None), Side(marked=True)), None)
@example(Project(Side("tel", "number"), Side(marked=True), "Phone", "path"), None)
@example(Project(), Project(Side(column=None)))
async def test_the_value_is_nowhere_whatever_its_names_and_the_place_of_its_mark(sites, first, second):
    await erased_after_a_change(sites, first, second)


@pytest.mark.long
@settings(UNSHRUNK, max_examples=100)
@given(marked, st.none() | projects)
async def test_the_value_is_nowhere_in_many_more_projects(sites, first, second):
    await erased_after_a_change(sites, first, second)


def test_keep_forgets_a_mark():
    kept = Side(arguments="keep=['phone']")
    assert generate(Project(kept, kept).code(), generate(Project().code())).personal == {}


def test_a_mark_does_not_reach_the_publisher_of_a_field_that_is_kept():
    project = Project(Side(column=None), Side(marked=True, arguments="keep=['contact.phone']"), shape="nested")
    assert generate(project.code()).personal == {"fare": ["phone"]}


def test_generate_stops_at_a_service_that_neither_takes_part_nor_says_why():
    code = Project().code()
    code[0].erasures.participants.clear()
    del code[1].erasures
    with pytest.raises(StackError, match=r"fare reads personal data \(phone\).*KeepsPersonalData"):
        generate(code)
    code[1].erasures = KeepsPersonalData("the law requires it")
    generate(code)


def test_a_mark_needs_no_participant_in_a_project_without_erasures():
    code = Project().code()
    del code[0].erasures, code[1].erasures
    assert generate(code).personal == {}


@pytest.mark.parametrize("change", ["DELETE FROM rides", "UPDATE rides SET rider = NULL"])
async def test_the_copies_of_a_row_that_is_deleted_or_loses_its_user_are_erased(sites, change):
    await deploy(sites, Project().code())
    await track(sites)
    await sites[0].sql.execute(f"ALTER TABLE rides ALTER rider DROP NOT NULL; {change}")

    assert (await erase("ann", *sites)).status == "complete"

    assert await places(sites, ANN) == set()
    assert await places(sites, BOB) >= {"fares", "outbox"}
    assert "rides" not in (await sites[0].database.fetch(text(CATALOG)))[0][0], "the triggers must allow batches"


@pytest.mark.parametrize(
    "change",
    [
        "UPDATE rides SET rider = 'dan', phone = 'new' WHERE rider = 'ann'",
        """WITH gone AS (DELETE FROM rides WHERE rider = 'ann' RETURNING id)
           INSERT INTO rides (id, partition, version, rider, phone) SELECT id, 0, 1, 'dan', 'new' FROM gone""",
    ],
)
async def test_it_waits_for_a_row_that_has_passed_to_another_user(sites, change):
    await deploy(sites, Project().code())
    await track(sites)
    await sites[0].sql.execute(change)

    erasure = await erase("ann", *sites)

    assert (erasure.status, await places(sites, ANN)) == ("pending", {"fares", "outbox"})
    [reason] = erasure.waiting_for
    assert "has passed to another user" in reason
    await sites[0].sql.execute(reason.partition("then run ")[2])
    assert (await resume(erasure.id, *sites)).status == "complete"
    assert await places(sites, "new") >= {"rides"}


async def test_each_user_is_recorded_if_one_batch_passes_a_row_on_twice(sites):
    ride, fare = Project().code()[0], module_of(DRIVERS)
    for site, module in zip(sites, (ride, fare), strict=True):
        await site.install(module)
    await track(sites)
    async with sites[0].database.transaction("test") as transaction:
        row = transaction.create(ride.Ride(id=uuid7(), partition=0, rider="ann"))
        for driver in ("cem", "dan", "eva"):
            ride.emit(transaction, row, ride.Booked(subject=row.id, phone=driver))

    await deliver(*sites)

    assert await sites[1].sql.fetchval("SELECT count(DISTINCT xmin::text) FROM inbox") == 1, "it must be one batch"
    assert await sites[1].sql.fetchval("SELECT array_agg(link ORDER BY link) FROM chassis_deleted") == ["cem", "dan"]


async def test_the_triggers_ignore_other_changes_and_let_a_migration_change_the_column(sites):
    await deploy(sites, Project().code())
    await track(sites)
    await sites[0].sql.execute("""
        UPDATE rides SET rider = rider, driver = 'dan'; ALTER TABLE rides ALTER rider TYPE text;
        ALTER TABLE rides DROP rider; UPDATE rides SET driver = 'cem'""")
    assert await sites[0].sql.fetch("TABLE chassis_deleted") == []


async def test_the_events_of_a_participants_deleted_row_are_erased(sites):
    code = Project().code()
    code[1] = module_of(RECEIPTS)
    await deploy(sites, code)
    await track(sites)
    await sites[1].sql.execute("DELETE FROM fares")
    assert await sites[1].places(ANN) == {"outbox"}

    assert (await erase("ann", *sites)).status == "complete"

    assert (await places(sites, ANN), await sites[1].places(BOB)) == (set(), {"outbox"})


async def test_the_record_of_a_deleted_row_has_only_ids_and_serves_a_later_erasure(sites):
    await deploy(sites, Project(fare=Side(arguments="keep=[Fare.phone]")).code())
    await track(sites)
    [[ride]] = await sites[0].sql.fetch("DELETE FROM rides WHERE rider = 'ann' RETURNING id")
    await erase("ann", *sites)
    assert [tuple(row) for row in await sites[0].sql.fetch("TABLE chassis_deleted")] == [("ann", ride)]
    assert await places(sites, ANN) == {"fares"}

    sites[1].code = Project().code()[1]
    assert (await erase("ann", *sites)).status == "complete"
    assert await places(sites, ANN) == set()


async def test_it_is_complete_only_when_the_caches_have_expired(sites, monkeypatch):
    await deploy(sites, Project(fare=Side(arguments="keep=['cache:prices']")).code())
    monkeypatch.setitem(sites[1].database.shared, CacheLifetimes, CacheLifetimes(fares=100, prices=1000))

    erasure = await erase("ann", *sites)

    assert (erasure.status, await places(sites, ANN)) == ("pending", set())
    assert [reason.partition(" until")[0] for reason in erasure.waiting_for] == [
        "fare: the cache fares may have copies"
    ]
    await sites[1].sql.execute("UPDATE chassis_erasures SET erased_at = erased_at - interval '100 s'")
    assert (await resume(erasure.id, *sites)).status == "complete"


async def test_an_erasure_that_a_restore_has_carried_over_runs_again(sites):
    ride = sites[0]
    await deploy(sites, Project().code())
    await ride.sql.execute("DELETE FROM rides")  # the mistake that the restore undoes
    erasure = await erase("ann", *sites)
    carried = await ride.sql.fetchval("SELECT to_jsonb(chassis_erasures) FROM chassis_erasures")
    await deploy(sites, Project().code())
    await ride.sql.execute("INSERT INTO chassis_carried (name, record) VALUES ('chassis_erasures', $1)", carried)

    await track(sites)

    assert (await resume(erasure.id, *sites)).status == "complete"
    assert (await places(sites, ANN), await places(sites, BOB)) == (set(), {"rides", "fares", "outbox"})


async def test_a_stored_response_loses_the_field_under_its_alias(sites):
    await deploy(sites, Project().code())
    body = module_of("class Out(BaseModel): phone: str = Field(alias='callMe')").Out(callMe=ANN)
    await sites[0].sql.execute(
        """INSERT INTO idempotency (caller, route, key, request_hash, command_id, status, headers, body)
           VALUES ('ann', 'POST /rides', 'k', '', gen_random_uuid(), 200, '{}', $1)""",
        body.model_dump_json(by_alias=True).encode(),
    )
    await erase("ann", *sites)
    assert json.loads(await sites[0].sql.fetchval("SELECT body FROM idempotency")) == {"callMe": ERASED}


@pytest.mark.parametrize("table", ["contacts", "other.rides"])
async def test_it_waits_for_a_table_without_a_model_and_shows_its_age(sites, table):
    await deploy(sites, Project().code())
    await sites[0].sql.execute(f"CREATE SCHEMA other; CREATE TABLE {table} AS TABLE rides")
    erasure = await erase("ann", *sites)
    assert erasure.waiting_for[0].startswith(f"ride: {table}.phone is in no model")
    assert (erasure.found, erasure.warning) == (None, None)
    assert REGISTRY.get_sample_value("erasures_oldest_age_seconds") > 0

    sites[0].code, _ = Project(Side(marked=True, arguments=f"keep=['{table}.phone']")).code()

    assert (await resume(erasure.id, *sites)).status == "complete"
    await sites[0].code.erasures._run_due(sites[0].database)
    assert REGISTRY.get_sample_value("erasures_oldest_age_seconds") == 0


@pytest.mark.parametrize("user", ["ann ", "ann@home.example"])
async def test_it_says_that_it_has_found_nothing(sites, user):
    await deploy(sites, Project().code())
    erasure = await erase(user, *sites)
    assert (erasure.status, erasure.found) == ("complete", False)
    assert f"no personal data of '{user}' was found" in erasure.warning


def test_generate_rejects_a_row_with_two_users():
    with pytest.raises(StackError, match="rides has 2 columns in `users`"):
        generate(Project(users="Ride.rider, Ride.driver").code())


@pytest.mark.parametrize(
    "project", [Project(users="Ride.rider, Ride.driver"), Project(fare=Side(arguments="users=[Fare.driver]"))]
)
async def test_erasing_the_driver_keeps_the_phone_of_the_rider(sites, project):
    await deploy(sites, project.code())
    assert "list only the user whose data a row has" in (await erase("cem", *sites)).waiting_for[0]
    assert await places(sites, ANN) == {"rides", "fares", "outbox"}


def test_generate_rejects_a_row_with_two_subjects():
    ride, _ = Project(Side(marked=True, arguments="subjects=[Ride.rider, Ride.driver]"), users="").code()
    with pytest.raises(StackError, match="rides has several columns in `subjects`"):
        generate([ride])


async def test_a_kept_path_stays_under_its_alias(sites):
    ride = Side(marked=True, arguments="also=['Phone'], keep=['contact.phone']")
    await deploy(sites, Project(ride, Side(column=None), "Phone", "nested").code())
    assert (await erase("ann", *sites)).status == "complete"
    assert await places(sites, ANN) == {"outbox"}


async def test_a_mark_that_is_deployed_during_an_erasure_covers_its_earlier_batches(sites, monkeypatch):
    await deploy(sites, Project(Side()).code())
    with monkeypatch.context() as patch:
        patch.setattr(chassis_erasures, "ROUNDS", 2)
        erasure = await erase("ann", *sites)
    assert await sites[0].sql.fetchval("SELECT batch ->> 'last' FROM chassis_erasures") == "true"
    sites[0].code, sites[1].code = Project().code()
    assert (await resume(erasure.id, *sites)).status == "complete"
    assert not await places(sites, ANN)


async def test_the_servers_log_has_no_row_that_violates_a_constraint(sites):
    await deploy(sites, Project().code())
    with pytest.raises(asyncpg.NotNullViolationError):
        await sites[0].sql.execute("UPDATE rides SET rider = NULL WHERE rider = 'ann'")
    log = (Path(sites[0].settings.hosts.partition(":")[0]) / "log").read_text()
    assert "violates not-null constraint" in log
    assert ANN not in log
