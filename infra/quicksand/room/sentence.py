"""The sentence on top of the page: how things are, for somebody who reads nothing else."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from quicksand.room.seen import Instance, Node, Outside, Seen, State

MANY = 5  # fewer orders are always on their way
NAMED = 3  # of the parts that are still starting
ABSENT: dict[State, str] = {"gone": "is down", "silent": "hangs", "waiting": "is not ready"}


class Sentence(NamedTuple):
    """`bad` is what is broken, `rest` what becomes of the orders, or that all is well. `soft` is said in passing."""

    bad: str = ""
    rest: str = ""
    soft: str = ""


def sentence(seen: Seen, broken_rules: Sequence[str] = ()) -> Sentence:
    """What matters most to a customer now. A rule that does not hold comes before everything."""
    if broken_rules:
        soft = f"{len(broken_rules)} rules do not hold." if len(broken_rules) > 1 else "The books say more."
        return Sentence(broken_rules[0], soft=soft)
    if not (seen.starting or any(node.state == "ready" for node in seen.nodes)) and seen.requests is None:
        return Sentence(rest="The stack does not answer.", soft="This page goes on as soon as it does.")
    if seen.starting:
        return Sentence(rest="The shop is starting.", soft=f"It waits for {_listed(seen.missing or ['the edge'])}.")
    parts = (_cuts, _shop, _helpers, _spares, _declared)
    return next((found for part in parts for found in part(seen)), None) or _calm(seen)


def _cuts(seen: Seen) -> Iterator[Sentence]:
    """Both sides run, so only the drill's declaration tells this from other trouble."""
    cuts, pending = seen.fault.cuts if seen.fault else (), seen.flow.pending
    for service, server in cuts:
        if server == "broker":
            who = "Order is cut off from RabbitMQ." if len(cuts) == 1 else "Nobody reaches RabbitMQ."
            yield Sentence(who, _wait(pending, "in Postgres"))
        elif server == "provider":
            yield Sentence("Payment is cut off from the provider.", _wait(pending, "there"))
        else:
            yield Sentence(f"{service.title()} is cut off from Postgres.", "No accepted order is lost.")


def _shop(seen: Seen) -> Iterator[Sentence]:
    """Nobody can order, or no order is completed."""
    flow = seen.flow
    if not seen.leader:
        yield _without_leader(seen.nodes)
    if words := _service(seen, "order"):
        yield Sentence(f"Order {words}.", "Nobody can order. No accepted order is lost.")
    if words := _server(seen.broker):
        yield Sentence(f"RabbitMQ {words}.", _wait(flow.pending, "in Postgres"))
    if words := _service(seen, "payment"):
        yield Sentence(f"Payment {words}.", _wait(flow.queued("order>payment"), "in its queue"))
    if words := _server(seen.provider):
        yield Sentence(f"The card provider {words}.", _wait(flow.todo.get("charge", 0), "at payment"))


def _without_leader(nodes: Sequence[Node]) -> Sentence:
    away = [node for node in nodes if node.state != "ready"]
    there = [node for node in nodes if node.state == "ready"]
    if len(away) == len(there) == 1:
        return Sentence(f"{away[0].name} {ABSENT[away[0].state]}.", f"Orders pause until {there[0].name} takes over.")
    return Sentence("No Postgres node leads.", "Orders pause until one does.")


def _helpers(seen: Seen) -> Iterator[Sentence]:
    """Orders are completed, and something beside them is not."""
    flow = seen.flow
    if words := _service(seen, "notification"):
        yield Sentence(f"Notification {words}.", _wait(flow.queued("order>notification"), "in its queue", "mail"))
    if words := _server(seen.mails):
        yield Sentence(f"The mail server {words}.", _wait(flow.todo.get("mail", 0), "for it", "mail"))
    if words := _server(seen.redis):
        yield Sentence(f"Redis {words}.", "Reads go to Postgres, and orders go on.")


def _spares(seen: Seen) -> Iterator[Sentence]:
    """Others do the work of what is missing."""
    for node in seen.nodes:
        if node.state != "ready" and (leader := seen.leader):
            does = "has taken over" if leader.took_over else "leads"
            yield Sentence(f"{node.name} {ABSENT[node.state]}.", f"{leader.name} {does}, and orders go on.")
    for name, instances in seen.services.items():
        for one in instances:
            if one.state != "ready":
                yield Sentence(f"One instance of {name} {ABSENT[one.state]}.", "Another one does its work.")


def _declared(seen: Seen) -> Iterator[Sentence]:
    """Every part answers, and yet a drill has broken something."""
    if seen.fault:
        waiting = seen.flow.waiting
        yield Sentence(f"{seen.fault.title}.", f"{waiting:,} orders wait safely." if waiting > MANY else "")


def _calm(seen: Seen) -> Sentence:
    flow = seen.flow
    if flow.pending > MANY * max(1, flow.order_seconds or 0):
        soft = f"{flow.pending:,} orders are on their way."
    elif seen.leader and seen.leader.took_over:
        soft = f"{seen.leader.name} has taken over."
    elif flow.order_seconds is None:
        soft = "Order a ticket, and watch it travel."
    else:
        soft = f"An order takes {max(flow.order_seconds, 0.1):.1f} s."
    return Sentence(rest="Everything works.", soft=soft)


def _listed(names: Sequence[str]) -> str:
    if len(names) > NAMED:
        return f"{', '.join(names[: NAMED - 1])} and {len(names) - NAMED + 1} more"
    return " and ".join(filter(None, [", ".join(names[:-1]), names[-1]]))


def _service(seen: Seen, name: str) -> str:
    """What is wrong with a service of which nobody is ready; nothing, where somebody is, or nobody knows."""
    instances = seen.services.get(name)
    return "" if instances is None or any(one.state == "ready" for one in instances) else _worst(instances)


def _worst(instances: Sequence[Instance]) -> str:
    states = {one.state for one in instances}
    return next((ABSENT[state] for state in ("silent", "waiting") if state in states), ABSENT["gone"])


def _server(server: Outside) -> str:
    return ABSENT.get(server.state, server.trouble)


def _wait(number: int, where: str, what: str = "order") -> str:
    """What becomes of those who wait."""
    if number == 0:
        return f"No {what} waits yet."
    return f"{number:,} {what}s wait safely {where}." if number > 1 else f"1 {what} waits safely {where}."
