"""The load script."""

from quicksand.load.session import Session

START = "POST /orders"
ENDS = ("order.completed", "order.cancelled", "order.expired")
SUCCESSFUL_END = "order.completed"


def visit(user: Session) -> None:
    user.command("/orders", {"dish": "pizza", "card": "valid"})
