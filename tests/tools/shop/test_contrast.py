"""The contrast's checker names what went wrong, and the usual way works as long as nothing breaks."""

import subprocess
from uuid import UUID, uuid4

import pytest

from quicksand.base.checkout import PYTHON
from quicksand.clients.tokens import Tokens
from quicksand.runtimes import compose
from quicksand.runtimes.native import NativeStack
from quicksand.stack import StackError
from quicksand.topology.drift import differences
from quicksand.topology.files import read_definitions
from shop.bench.shop import PRICE_CENTS
from shop.experiments.contrast import books, workspace
from shop.experiments.contrast.books import Count, FinalState, count
from shop.experiments.contrast.orders import Customers, draw, initial_stock
from shop.experiments.contrast.running import Baseline, DualWrite, Minimal
from shop.history.client_record import Record
from shop.history.lines import Placed

ID = uuid4()
SUBJECT = f"Your order {ID} is confirmed"
GOOD = FinalState({ID: "confirmed"}, {ID: 1}, {(ID, SUBJECT): 1})


def told(id_: UUID, quantity: int = 2) -> Placed:
    """A customer was promised this order."""
    return Placed(
        sent=1,
        at=2,
        key=str(id_),
        customer="c",
        items={"ticket": quantity},
        email="c@customers.example",
        payment_token="tok_ok",
        status=202,
        order_id=id_,
    )


def counted(found: FinalState, pieces: int = 2) -> Count:
    """One accepted order of two tickets."""
    return count({ID: told(ID)}, found, {"ticket": pieces})


def faults(found: Count) -> set[str]:
    """What went wrong."""
    return {name for name, number in vars(found).items() if number} - {"accepted", "confirmed", "cancelled"}


def test_an_order_that_ended_as_it_should_is_no_fault() -> None:
    found = counted(GOOD)
    assert (found.accepted, found.confirmed, faults(found)) == (1, 1, set())


@pytest.mark.parametrize(
    ("found", "named"),
    [
        (FinalState({}, {}, {}), {"lost"}),
        (FinalState({ID: "pending"}, {}, {}), {"lost"}),
        (FinalState({ID: "pending"}, {ID: 1}, {}), {"lost", "paid_for_nothing"}),
        (FinalState({ID: "cancelled"}, {ID: 1}, GOOD.mails), {"paid_for_nothing"}),
        (FinalState(GOOD.status, {ID: 2}, GOOD.mails), {"charged_twice"}),
        (FinalState(GOOD.status, GOOD.paid, {}), {"without_mail"}),
        (FinalState(GOOD.status, GOOD.paid, {(ID, SUBJECT): 2}), {"mailed_twice"}),
    ],
)
def test_each_fault_is_counted_as_what_it_is(found: FinalState, named: set[str]) -> None:
    assert faults(counted(found)) == named
    assert counted(found).violations == len(named - {"mailed_twice"})


def test_pieces_beyond_the_shelf_are_oversold() -> None:
    assert counted(GOOD, pieces=1).oversold == 1


@pytest.mark.long
@pytest.mark.parametrize("kind", [DualWrite, Minimal])
async def test_a_baseline_serves_every_order_while_nothing_breaks_and_leaves_nothing(
    stack: NativeStack, kind: type[Baseline]
) -> None:
    orders = draw(seed=1, count=40)
    with kind.running(stack) as baseline:
        baseline.stock(initial_stock(orders), PRICE_CENTS)
        customers = Customers(baseline.addresses["EDGE_URL"], Tokens.load(stack.name), orders)
        await customers.place()
        baseline.settle()
        found = await books.read(stack, baseline.database("order"), baseline.addresses)
        drift = differences(read_definitions(), workspace.management(stack))
    counts = count(Record(customers.history).accepted, found, initial_stock(orders))
    assert not faults(counts)
    assert counts.confirmed
    assert counts.cancelled
    assert drift == []
    databases = stack.sql("SELECT datname FROM pg_database").split()
    vhosts = {row["name"] for row in workspace.management(stack).get("vhosts")}
    assert [name for name in (*databases, *vhosts) if name.startswith(baseline.name)] == []


def test_beside_containers_the_usual_way_says_what_it_needs() -> None:
    with (
        pytest.raises(StackError, match="needs the native runtime"),
        DualWrite.running(compose.ComposeStack("contained")),
    ):
        pass


def test_without_a_stack_the_command_says_so_in_one_sentence() -> None:
    command = [str(PYTHON), "-m", "shop.experiments.contrast", "--stack", "there-is-none"]
    ended = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (ended.returncode, ended.stdout) == (2, "")
    assert ended.stderr == "'there-is-none' does not run: start it with: quicksand up --stack there-is-none\n"
