"""The project's service that uses the payment engine."""

from importlib import import_module
from typing import TYPE_CHECKING

from quicksand.base.services import user_of

if TYPE_CHECKING:
    from quicksand_payment import Payments


def name() -> str:
    return user_of("quicksand_payment").name


def configured() -> Payments:
    """Import the service's configuration. The control room lacks that code, and so must not need this."""
    payments: Payments = import_module(f"{name()}.handlers").payments
    return payments
