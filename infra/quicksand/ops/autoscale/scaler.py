"""The autoscaler's loop: read the metrics, decide, and take at most one scaling step."""

import math
import time
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field
from typing import NoReturn

from quicksand.clients.prometheus import SCRAPE_SECONDS, Prometheus
from quicksand.metrics.autoscale import registry
from quicksand.metrics.gateway import push
from quicksand.ops.autoscale import readings
from quicksand.ops.autoscale.decision import Policy, Reading, decide, has_spare_capacity
from quicksand.ops.autoscale.engines import Engine
from quicksand.stack import Report, StackError


@dataclass
class Scaler:
    """Scales the services in `policies`. A failure is reported, and retried in a later iteration."""

    engine: Engine
    prometheus: Prometheus
    gateway: str
    policies: Mapping[str, Policy]
    report: Report
    locked: Callable[[], AbstractContextManager[None]] = nullcontext  # holds the stack's lock during one step
    _last_step_at: dict[str, float] = field(default_factory=dict)
    _calm_since: dict[str, float] = field(default_factory=dict)
    _last_message: dict[str, str] = field(default_factory=dict)

    def run(self) -> NoReturn:
        while True:
            try:
                self.iterate()
            except StackError as error:
                self._calm_since.clear()  # restart the wait for scaling down: spare capacity is unknown now
                self._report_change("", str(error))
            else:
                self._report_change("", "")
            time.sleep(SCRAPE_SECONDS)

    def iterate(self) -> None:
        """Scale at most one service, because each step changes how many Postgres connections the others can get."""
        found = readings.read(self.prometheus, self.engine.counts())
        for service in sorted(self.policies, key=lambda service: self._last_step_at.get(service, -math.inf)):
            if service not in found:
                self._calm_since.pop(service, None)
                self._report_change(service, f"{service} stays as it is: Prometheus has no metrics of it")
            elif self._try_step(service, found[service]):
                return

    def _try_step(self, service: str, reading: Reading) -> bool:
        policy, now = self.policies[service], time.monotonic()
        if not has_spare_capacity(policy, reading):
            self._calm_since.pop(service, None)
        else:
            self._calm_since.setdefault(service, now)
        step, reason = decide(
            policy,
            reading,
            since_step_seconds=now - self._last_step_at.get(service, -math.inf),
            calm_for_seconds=now - self._calm_since.get(service, math.inf),
        )
        if not step:
            self._report_change(service, reason and f"{service} stays at {reading.instances}: {reason}")
            return False
        wanted = reading.instances + step
        try:
            with self.locked():
                self._scale(service, reading.instances, wanted)
        except StackError as error:
            self._report_change(service, f"{service} stays at {reading.instances}: {error}")
        else:
            self._report_change(service, f"{service} went from {reading.instances} to {wanted}: {reason}")
        self._last_step_at[service] = time.monotonic()
        self._calm_since.pop(service, None)
        return True

    def _scale(self, service: str, instances: int, wanted: int) -> None:
        """Scale by one instance. The alerts expect the pushed count, so push the lower count until the step is done."""
        if wanted > instances:
            self._push_wanted(service, instances)
            self.engine.add(service, wanted)
            self._push_wanted(service, wanted)
        elif self._push_wanted(service, wanted):
            self.engine.remove(service, wanted)
        else:
            raise StackError("the Pushgateway does not respond, so a removal would raise InstanceGone: start it")

    def _push_wanted(self, service: str, wanted: int) -> bool:
        return push(self.gateway, registry(wanted), job="autoscale", service=service)

    def _report_change(self, topic: str, message: str) -> None:
        """Report the message, unless it is empty or repeats the last message on this topic."""
        if message and message != self._last_message.get(topic):
            self.report(message)
        self._last_message[topic] = message
