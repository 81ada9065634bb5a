"""Injects faults into the simulated mail server."""

from typing import Any, Literal

from quicksand.drill.simulated import Simulated


class MailFault(Simulated):
    """A fault of the mail server. `faults` is the request body, as in the simulator's README."""

    path = "/api/v1/chaos"

    simulator: Literal["mailsink"]

    def describe(self, name: str, value: Any) -> str:
        match value:
            case {"ErrorCode": code, "Probability": percent}:
                return f"rejects the {name.lower()} of {percent}% of the emails with {code}"
        return super().describe(name, value)
