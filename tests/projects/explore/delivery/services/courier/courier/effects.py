from chassis.data import Changes
from chassis.effects import Attempt, Effect, Performer
from chassis.messaging import emit
from courier import events
from courier.client import fleet
from courier.models import Ride


class Book(Effect, kind="book"): ...


class Release(Effect, kind="release"): ...


class Pay(Effect, kind="pay"):
    rider: str
    cents: int


class Booker(Performer[Book, str | None]):
    effect = Book

    async def perform(self, effect: Book, attempt: Attempt) -> str | None:
        return await fleet.book(attempt.subject)

    async def apply_outcome(self, attempt: Attempt, rider: str | None, changes: Changes) -> None:
        ride = await changes.locked_or_draft(Ride, attempt.aggregate_id)
        ride.rider = rider
        event = (events.RideBooked if rider else events.RideRefused).of(ride)
        ride.apply(event, changes)
        emit(changes, ride, event)


class Releaser(Performer[Release, None]):
    effect = Release

    async def perform(self, effect: Release, attempt: Attempt) -> None:
        await fleet.release(attempt.subject)

    async def apply_outcome(self, attempt: Attempt, outcome: None, changes: Changes) -> None:
        """The ride is already cancelled."""


class Payer(Performer[Pay, None]):
    effect = Pay

    async def perform(self, effect: Pay, attempt: Attempt) -> None:
        await fleet.pay(str(attempt.id), effect.rider, effect.cents)

    async def apply_outcome(self, attempt: Attempt, outcome: None, changes: Changes) -> None:
        ride = await changes.locked_or_draft(Ride, attempt.aggregate_id)
        ride.apply(events.RiderPaid(), changes)
