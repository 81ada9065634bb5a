"""The autoscaler's loop: read the metrics, decide, and take at most one scaling step."""

import math
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NoReturn

from quicksand.clients.prometheus import SCRAPE_SECONDS, Prometheus
from quicksand.metrics.autoscale import registry
from quicksand.metrics.gateway import push
from quicksand.ops.autoscale import readings
from quicksand.ops.autoscale.decision import Policy, Reading, decide, is_calm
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
    _stepped: dict[str, float] = field(default_factory=dict)
    _calm_since: dict[str, float] = field(default_factory=dict)
    _said: dict[str, str] = field(default_factory=dict)

    def run(self) -> NoReturn:
        while True:
            try:
                self.look()
            except StackError as error:
                self._calm_since.clear()  # without metrics, spare capacity is unproven
                self._say("", str(error))
            else:
                self._say("", "")
            time.sleep(SCRAPE_SECONDS)

    def look(self) -> None:
        """Run one iteration. It takes at most one step, which changes the connections left for the other services."""
        found = readings.read(self.prometheus, self.engine.counts())
        for service in sorted(self.policies, key=lambda service: self._stepped.get(service, -math.inf)):
            if service not in found:
                self._calm_since.pop(service, None)
                self._say(service, f"{service} stays as it is: Prometheus has no metrics of it")
            elif self._steps(service, found[service]):
                return

    def _steps(self, service: str, reading: Reading) -> bool:
        policy, now = self.policies[service], time.monotonic()
        if not is_calm(policy, reading):
            self._calm_since.pop(service, None)
        else:
            self._calm_since.setdefault(service, now)
        step, reason = decide(
            policy,
            reading,
            since_step_seconds=now - self._stepped.get(service, -math.inf),
            calm_for_seconds=now - self._calm_since.get(service, math.inf),
        )
        if not step:
            self._say(service, reason and f"{service} stays at {reading.instances}: {reason}")
            return False
        wanted = reading.instances + step
        try:
            self._scale(service, reading.instances, wanted)
        except StackError as error:
            self._say(service, f"{service} stays at {reading.instances}: {error}")
        else:
            self._say(service, f"{service} went from {reading.instances} to {wanted}: {reason}")
        self._stepped[service] = time.monotonic()
        self._calm_since.pop(service, None)
        return True

    def _scale(self, service: str, instances: int, wanted: int) -> None:
        """Scale by one instance. Push the number that the alerts expect, which is the lower one during the step."""
        if wanted > instances:
            self._announce(service, instances)
            self.engine.add(service, wanted)
            self._announce(service, wanted)
        elif self._announce(service, wanted):
            self.engine.remove(service, wanted)
        else:
            raise StackError("the Pushgateway does not respond, so a removal would raise InstanceGone: start it")

    def _announce(self, service: str, wanted: int) -> bool:
        return push(self.gateway, registry(wanted), job="autoscale", service=service)

    def _say(self, topic: str, words: str) -> None:
        if words and words != self._said.get(topic):
            self.report(words)
        self._said[topic] = words
