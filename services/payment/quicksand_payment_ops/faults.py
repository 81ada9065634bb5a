"""The kind of fault that the engine's drills inject into the provider's simulator."""

from typing import Any, Literal

from quicksand.drill.simulated import Simulated

DESCRIPTIONS = {
    "down": "is down",
    "latency_ms": "responds {} ms late",
    "jitter_ms": "responds up to {} ms later at random",
    "error_rate": "fails {:.0%} of the calls",
    "decline_rate": "declines {:.0%} of the charges",
    "lost_answer_rate": "loses {:.0%} of its responses",
    "requests_per_second": "accepts only {} requests/s",
    "refund_error_rate": "responds to {:.0%} of the refunds with an error",
    "refund_delay_ms": "keeps each refund pending for {} ms",
    "refund_failure_rate": "lets {:.0%} of the refunds fail later",
    "webhook_delay_ms": "sends its webhooks {} ms late",
    "webhook_duplicate_rate": "sends {:.0%} of its webhooks twice",
    "webhook_loss_rate": "loses {:.0%} of its webhooks",
}


class ProviderFault(Simulated):
    """A fault of the provider. `faults` is the request body, as in the simulator's README."""

    path = "/faults"
    is_exported = True

    simulator: Literal["provider"]

    def describe(self, name: str, value: Any) -> str:
        is_known = name in DESCRIPTIONS and isinstance(value, int | float) and value
        return DESCRIPTIONS[name].format(value) if is_known else super().describe(name, value)


KINDS = (ProviderFault,)
