"""What customers, riders and staff can do, and what must hold at the bank and the fleet in the end."""

from courier.fakes import FakeFleet
from payment.fakes import FakeBank
from quicksand.explore import action
from quicksand.system import System


async def prepare(system: System) -> None:
    """There are two pizzas, and no soup."""
    await system.user("admin").post("/dishes/pizza/supplies", {"portions": 2})


@action(dish=["pizza", "pizza", "soup"], card=["valid", "valid", "blocked"])
async def place(system: System, dish: str, card: str) -> str:
    return (await system.user("ann").post("/orders", {"dish": dish, "card": card}))["id"]


@action(after=place)
async def cancel(system: System, order: str) -> None:
    await system.user("ann").post(f"/orders/{order}/cancel")


@action(after=place)
async def abort(system: System, order: str) -> None:
    await system.user("admin").post(f"/orders/{order}/abort")


def _is_cooked(system: System, order: str) -> bool:
    return any(event.type == "ticket.ready.v1" and str(event.subject) == order for event in system.events)


@action(after=place, when=_is_cooked)
async def hand_over(system: System, order: str) -> None:
    await system.user("rita").post(f"/rides/{order}/finish")


@action(after=place, when=_is_cooked)
async def praise(system: System, order: str) -> None:
    await system.user("ann").post(f"/rides/{order}/praise")


@action()
async def give_credit(system: System) -> None:
    await system.user("admin").post("/wallets/ann/gifts", {"cents": 500})


@action()
async def restock(system: System) -> None:
    await system.user("admin").post("/dishes/soup/supplies", {"portions": 1})


@action()
async def rush_hour(system: System) -> None:
    system.fake(FakeFleet).busy = True


async def check_charges(system: System) -> list[str]:
    """Card and credit do not add up to the price of a completed order."""
    bank = system.fake(FakeBank)
    captured = {id_: bank.cents[id_] for id_, status in bank.charges.items() if status == "captured"}
    credit = dict(await system.fetch("payment", "SELECT id, credit_cents FROM payments"))
    orders = await system.fetch("order", "SELECT id, total_cents FROM orders WHERE status = 'completed'")
    return [str(id_) for id_, total in orders if captured.get(id_) != total - credit[id_]]


async def check_compensations(system: System) -> list[str]:
    """A cancelled or expired order still has money at the bank, or a rider."""
    charges, riders = system.fake(FakeBank).charges, system.fake(FakeFleet).riders
    orders = await system.fetch("order", "SELECT id FROM orders WHERE status IN ('cancelled', 'expired')")
    return [
        f"{id_}: charge {charges.get(id_)}, rider {riders.get(id_)}"
        for [id_] in orders
        if charges.get(id_) in {"held", "captured"} or riders.get(id_)
    ]


async def check_payouts(system: System) -> list[str]:
    """The riders have not received exactly their fees and bonuses."""
    rides = await system.fetch("courier", "SELECT 300 + bonus_cents FROM rides WHERE status = 'paid'")
    due, paid = sorted(cents for [cents] in rides), sorted(system.fake(FakeFleet).payouts.values())
    return [] if paid == due else [f"due {due}, paid {paid}"]
