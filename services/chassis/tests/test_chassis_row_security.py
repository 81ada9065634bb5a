"""Under row-level security or a loader criterion, erasures, rebuilds and `verify` see all rows, or say why not."""

import re

import pytest
from chassis_erasures import erase, module_of, resume, site_at
from chassis_kit import connected
from sqlalchemy import event, text
from sqlalchemy.orm import Session, with_loader_criteria

from chassis.backfill import rebuild
from chassis.backfill.options import BackfillError
from chassis.schema.row_security import CONDITION
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.verify.row_security import see_all_rows

RIDES = """
class Ride(Aggregate):
    __tablename__ = "rides"
    tenant: Mapped[str]
    rider: Mapped[str]
    phone: Mapped[str | None] = mapped_column(info=personal())

consumer = Consumer(Contract("ride", "rides", (), {}), Ride)
erasures = ErasureCoordinator(consumer, users=[Ride.rider], unfinished=[Ride.version == 0])
"""
OWN = "tenant = current_setting('app.tenant', true)"
POLICY = f"CREATE POLICY all_rows ON rides USING ({CONDITION})"


@pytest.fixture(scope="module")
async def empty_site(database_address, create_database):
    async with site_at(await create_database(database_address, "test_row_security")) as site:
        yield site


@pytest.fixture
async def site(empty_site):
    """Ann has a ride in each of two tenants. Sessions have a third tenant."""
    await empty_site.install(module_of(RIDES))
    await empty_site.sql.execute("""
        INSERT INTO rides (id, partition, version, tenant, rider, phone)
        SELECT gen_random_uuid(), 0, 1, unnest(ARRAY['a', 'b']), 'ann', '555-0100'""")
    await empty_site.sql.execute(
        f"ALTER TABLE rides ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON rides USING ({OWN})"
    )
    ride = empty_site.code.Ride

    def set_tenant(_session, _transaction, connection):
        connection.execute(text("SET LOCAL app.tenant = 'c'"))

    def add_criterion(state):
        state.statement = state.statement.options(with_loader_criteria(ride, ride.tenant == "c"))

    event.listen(Session, "after_begin", set_tenant)
    event.listen(Session, "do_orm_execute", add_criterion)
    yield empty_site
    event.remove(Session, "after_begin", set_tenant)
    event.remove(Session, "do_orm_execute", add_criterion)


def test_the_manual_shows_this_policy():
    assert POLICY.replace("rides", "bookings") in (CHECKOUT / "docs/how-to/personal-data.md").read_text()


async def test_an_erasure_waits_for_the_policy_that_it_names_and_then_erases(site):
    await site.sql.execute("CREATE POLICY reads ON rides FOR SELECT USING (tenant = 'a')")
    erasure = await erase("ann", site)
    assert erasure.waiting_for == [f"ride: row-level security hides rows of rides: in a migration, {POLICY}"]

    await site.sql.execute(POLICY)

    assert (await resume(erasure.id, site)).status == "complete"
    assert not await site.places("555-0100")


async def test_a_route_that_requests_an_erasure_still_sees_only_its_tenant(site):
    await site.sql.execute(POLICY)
    async with site.database.transaction("test") as transaction:
        await site.code.erasures.start(transaction, "ann", requested_by="ann")
        assert await transaction.scalar(text("SELECT count(*) FROM rides")) == 0


async def test_a_rebuild_empties_the_table_for_all_tenants_or_for_none(site):
    async def empty():
        async with site.database.transaction("test") as transaction:
            await rebuild.empty(transaction, ["rides"])

    await site.sql.execute("CREATE POLICY reads ON rides FOR SELECT USING (true)")
    with pytest.raises(BackfillError, match=re.escape(POLICY)):
        await empty()
    await site.sql.execute(POLICY)
    await empty()
    assert not await site.places("ann")


@pytest.mark.parametrize(
    ("change", "remedy"),
    [
        (POLICY, None),
        ("CREATE POLICY p ON rides FOR SELECT TO test_row_security USING (true)", None),
        (f"{POLICY}; CREATE POLICY p ON rides AS RESTRICTIVE USING ({CONDITION} OR {OWN})", None),
        ("ALTER TABLE rides DISABLE ROW LEVEL SECURITY", None),
        ("SELECT", POLICY),
        ("DROP POLICY own ON rides", POLICY),
        ("CREATE POLICY p ON rides TO pg_monitor USING (true)", POLICY),
        ("CREATE POLICY p ON rides FOR UPDATE USING (true)", POLICY),
        (f"CREATE POLICY p ON rides USING (({CONDITION} OR false) AND {OWN})", POLICY),
        (f"{POLICY}; CREATE POLICY p ON rides AS RESTRICTIVE USING ({OWN})", "begin each restrictive policy of rides"),
    ],
)
async def test_verify_fails_exactly_if_rows_are_hidden(site, change, remedy):
    await site.sql.execute(change)
    async with connected(site.settings) as verifier:
        if remedy:
            with pytest.raises(StackError, match=f"ride cannot be verified.*{re.escape(remedy)}"):
                await see_all_rows({"ride": verifier})
        else:
            await see_all_rows({"ride": verifier})
        assert await verifier.fetchval("SELECT count(*) FROM rides") == (0 if remedy else 2)
