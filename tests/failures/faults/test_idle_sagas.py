"""On an idle stack no step of a saga waits for a window or a poll: with all of them set to minutes, each story ends."""

import os
from functools import partial
from uuid import uuid4

import pytest

from faults.byhand import all_by_hand
from faults.commands import chassis
from outside.books import open_books
from outside.mailbox import Mailbox, message_id
from outside.provider import Provider
from outside.shop import Shop as Edge
from outside.shop import email_of, fresh
from outside.waiting import eventually
from quicksand.clients import database
from quicksand.clients.addresses import Addresses
from quicksand.clients.history import Recorder
from quicksand.clients.tokens import Tokens
from quicksand.demo.chain import Chains
from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base
from shop.demo import stories
from shop.demo.shop import Shop

pytestmark = pytest.mark.long

ROUNDS = 4  # so that the edge and the partitions spread each story over the instances
# For each story: the cents that the provider keeps, and the emails.
ENDS = {
    stories.paid: (21_900, ["order_confirmed"]),
    stories.declined: (0, ["order_cancelled"]),
    stories.no_funds: (0, ["order_cancelled"]),
    stories.cancelled_before_capture: (0, ["order_cancelled"]),
    stories.cancelled_after_capture: (0, ["order_confirmed", "order_cancelled", "payment_refunded"]),
}
DEAD_LETTER = """
    INSERT INTO parked (id, source, type, subject, body, reason, state)
    VALUES ('{id}', 'test', 'test', '{subject}', '', 'planted', 'dead');
    INSERT INTO quarantine VALUES ('{subject}')
"""
ONLY_THE_EVENT = "DELETE FROM parked WHERE id = '{id}'; UPDATE parked SET state = 'dead' WHERE subject = '{subject}'"
PARKED = "SELECT count(*) FROM parked WHERE subject = $1"


@pytest.fixture(scope="module")
def own_stack():
    stack = NativeStack(f"{os.environ.get('FAULTS_STACK', 'faults')}-idle", base_port=free_base())
    with lock_stack(stack, "FAULTS_STACK"):
        yield stack
        stack.down(volumes=True)


@pytest.mark.parametrize("replicas", [1, 3])
async def test_each_story_of_the_demo_ends_without_polls(own_stack, session, tmp_path, replicas):
    assert set(ENDS) == set(stories.ON_ANY_RUNTIME)
    own_stack.up(replicas=replicas, patroni=False)
    provider, mailbox = Provider(session, own_stack.url("provider")), Mailbox(session, own_stack.url("mailsink"))

    with Recorder(tmp_path / "told.jsonl") as recorder:
        async with (
            all_by_hand(own_stack, "without_polls"),
            database.connect(Addresses.load(own_stack.name)) as databases,
        ):
            await Edge(session, own_stack.url("edge"), Tokens.load(own_stack.name)).opened()
            for story, (kept_cents, kinds) in [*ENDS.items()] * ROUNDS:
                customer = fresh("customer")
                shop = Shop(session, own_stack.url("edge"), recorder, Tokens.load(own_stack.name), email_of(customer))
                for product in stories.PRODUCTS:
                    await shop.stock_up(product)
                chains = Chains(databases.primary, {})

                order = await story(stories.Stage(shop, own_stack.url("provider"), chains, None, None))

                wanted = {message_id(order, kind) for kind in kinds}
                await eventually(partial(mailbox.mail_ids, customer), wanted.issubset)
                await eventually(partial(provider.kept_cents, order), kept_cents.__eq__)


@pytest.mark.parametrize("replicas", [1, 3])
async def test_a_saga_goes_on_without_polls_after_an_operator_has_acted(own_stack, session, replicas):
    own_stack.up(replicas=replicas, patroni=False)
    provider, mailbox = Provider(session, own_stack.url("provider")), Mailbox(session, own_stack.url("mailsink"))
    shop = Edge(session, own_stack.url("edge"), Tokens.load(own_stack.name))

    async def held(name, order, act):
        """Let `act` cause an event that waits behind a dead letter. Returns that letter's id."""
        letter = uuid4()
        own_stack.sql(DEAD_LETTER.format(id=letter, subject=order), name)
        await act()
        await eventually(partial(books.value, name, PARKED, order), (2).__eq__)
        return letter

    async def replay(service, name, order, letter):
        own_stack.sql(ONLY_THE_EVENT.format(id=letter, subject=order), name)
        assert "1 replayed" in await chassis(own_stack, service, "parked", "replay")

    async with all_by_hand(own_stack, "without_polls"), open_books(own_stack) as books:
        await shop.opened()
        customer, sku = fresh("customer"), await shop.stock_up(2)
        replayed, dropped = [await shop.placed(customer, {sku: 1}, token="tok_3ds") for _ in range(2)]
        confirm = {}
        for order in (replayed, dropped):
            seen = await eventually(partial(shop.order, customer, order), lambda seen: seen["action"])
            confirm[order] = partial(provider.confirm, seen["action"]["url"])

        # The replayed handler of order publishes an event, and that of payment requests an effect.
        await replay("order", "orders", replayed, await held("orders", replayed, confirm[replayed]))
        await eventually(partial(mailbox.mail_ids, customer), {message_id(replayed, "order_confirmed")}.issubset)
        letter = await held("payments", replayed, partial(shop.cancel, customer, replayed))
        await replay("payment", "payments", replayed, letter)
        await eventually(partial(provider.kept_cents, replayed), (0).__eq__)

        letter = await held("orders", dropped, confirm[dropped])
        assert "1 dropped" in await chassis(own_stack, "order", "parked", "drop", str(letter))
        await eventually(partial(mailbox.mail_ids, customer), {message_id(dropped, "order_confirmed")}.issubset)
